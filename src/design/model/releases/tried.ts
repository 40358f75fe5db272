import type { Localized } from '../message.ts';

/** The releases that the lab has run with the files of generated bundles, on 2026-12-24. */
export const triedReleases = {
  etcd: ['3.4.23', '3.5.24', '3.6.8'],
  kubernetes: ['1.37.3'],
} as const;

/** The features by which a design is compared with the clusters that were tested in the lab. */
export type InstallationTrait =
  | 'vip'
  | 'direct'
  | 'dns'
  | 'external-lb'
  | 'cloud-lb'
  | 'kube-vip'
  | 'node-proxy'
  | 'haproxy'
  | 'nginx'
  | 'balancer-on-master'
  | 'external-etcd'
  | 'ipv6'
  | 'flannel'
  | 'cilium'
  | 'calico'
  | 'own-plugin'
  | 'mirrors'
  | 'http-proxy'
  | 'company-ca'
  | 'encryption'
  | 'audit-log';

/** A cluster that the lab has installed. */
export interface PlayedCluster {
  /** The name of the design in e2e/lab/whole/designs.ts. */
  readonly design: string;
  readonly release: string;
  readonly traits: readonly InstallationTrait[];
  /** True if the README of “Config files” has installed the cluster, instead of `setup.sh`. */
  readonly isFromReadme?: true;
  /** True if the test used an earlier version of the exported scripts. */
  readonly isEarlier?: true;
}

/** How far installing has been tested. The README, the tutorial, Install scripts and plans print it. */
export const howFarTested: Localized = {
  en: 'Try every installation and every change plan on test hosts first. The steps that Quorate generates for them have been tested only in a lab, with kubeadm on Debian 12. The lab uses packages and images that the Quorate project built, not the official ones.',
};

const current = { release: '1.37.3' } as const;
const fromReadme = { ...current, isFromReadme: true } as const;
const earlierRun = (release: string) => ({ release, isEarlier: true }) as const;

/** Add only a cluster that has run and passed, because the README of each bundle relies on this list. */
export const playedClusters: readonly PlayedCluster[] = [
  { ...current, design: 'default', traits: ['vip', 'haproxy', 'flannel'] },
  { ...current, design: 'audited', traits: ['encryption', 'audit-log'] },
  { ...current, design: 'witness', traits: ['dns', 'haproxy', 'external-etcd'] },
  { ...fromReadme, design: 'tutorial', traits: ['vip', 'haproxy', 'flannel'] },
  { ...fromReadme, design: 'nginx-external-etcd', traits: ['vip', 'nginx', 'external-etcd'] },
  { ...fromReadme, design: 'node-proxies', traits: ['node-proxy'] },
  { ...fromReadme, design: 'dns-name', traits: ['dns'] },
  { ...earlierRun('1.37.3'), design: 'one-master', traits: ['direct'] },
  { ...earlierRun('1.37.3'), design: 'dns-name', traits: ['dns'] },
  { release: '1.32.3', design: 'vip-on-masters-older', traits: ['balancer-on-master'] },
  { ...earlierRun('1.33.4'), design: 'external-etcd', traits: ['external-etcd'] },
  { ...earlierRun('1.33.4'), design: 'node-proxies', traits: ['node-proxy'] },
  {
    ...earlierRun('1.33.4'),
    design: 'bank',
    traits: ['external-lb', 'mirrors', 'http-proxy', 'company-ca', 'encryption', 'audit-log'],
  },
];
