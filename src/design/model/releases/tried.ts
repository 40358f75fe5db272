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
  /**
   * The lab scenarios that passed, each with the measured and the predicted seconds without API
   * writes.
   */
  readonly plays: readonly (readonly [play: string, gap?: number, predicted?: number])[];
}

/** How far installing has been tested. The README, the tutorial, both zips and plans print it. */
export const howFarTested: Localized = {
  en: 'Installations and plans have been tested only in a lab, with kubeadm on Debian 12 and with self-built packages and images, so try them on test hosts first.',
};

const earlier = { release: '1.33.4', isEarlier: true } as const;

/**
 * The scenarios that the lab has run on whole clusters. Add only one that has run and passed. The
 * README of each bundle and docs/development/lab.md print from this table.
 */
export const playedClusters: readonly PlayedCluster[] = [
  {
    design: 'pair',
    isEarlier: true,
    release: '1.37.3',
    traits: ['vip', 'haproxy', 'flannel'],
    plays: [['again', 1.6]],
  },
  {
    design: 'named-zones',
    isEarlier: true,
    release: '1.37.3',
    traits: ['vip', 'haproxy', 'flannel'],
    plays: [
      ['zone-cut', 3.9],
      ['restore-copy', 56],
    ],
  },
  {
    design: 'one-balancer',
    isEarlier: true,
    release: '1.37.3',
    traits: ['haproxy', 'flannel'],
    plays: [
      ['plan-keep-address', 4.4],
      ['after-plan', 0.9],
    ],
  },
  {
    design: 'vip-on-masters-older',
    isEarlier: true,
    release: '1.32.3',
    traits: ['vip', 'haproxy', 'balancer-on-master', 'flannel'],
    plays: [['spread'], ['edited-manifests', 2]],
  },
  {
    design: 'vip-on-masters-older',
    release: '1.32.3',
    traits: ['vip', 'haproxy', 'balancer-on-master', 'flannel'],
    plays: [
      ['plan-upgrade', 2.5],
      ['after-plan', 0.6],
    ],
  },
  {
    design: 'handwritten',
    isEarlier: true,
    release: '1.37.3',
    traits: ['vip', 'haproxy', 'flannel'],
    plays: [
      ['plan-handwritten', 1.1],
      ['plan-undone', 1.1],
    ],
  },
  {
    design: 'default',
    isEarlier: true,
    release: '1.37.3',
    traits: ['vip', 'haproxy', 'flannel'],
    plays: [
      ['cut-master', 4],
      ['cut-vip', 3.6],
      ['reinstall-master', 2],
      ['again', 0.9],
      ['adopt', 1],
      ['reset'],
      ['reboot', 4],
    ],
  },
  {
    design: 'pair-begun',
    isEarlier: true,
    release: '1.37.3',
    traits: ['vip', 'haproxy', 'flannel'],
    plays: [
      ['grow', 1],
      ['foreign', 0.8],
      ['undo', 1.3],
    ],
  },
  {
    design: 'one-master',
    isEarlier: true,
    release: '1.37.3',
    traits: ['direct', 'flannel'],
    plays: [
      ['plan-three-masters', 1.8],
      ['after-plan', 1.2],
    ],
  },
  {
    design: 'dns-name',
    isEarlier: true,
    release: '1.37.3',
    traits: ['dns', 'flannel'],
    plays: [['client-waits', 0.6]],
  },
  {
    ...earlier,
    design: 'pair',
    traits: ['vip', 'haproxy'],
    plays: [
      ['plan-external-etcd', 1.4],
      ['plan-move-vip', 1],
    ],
  },
  {
    ...earlier,
    design: 'vip-on-masters-older',
    release: '1.32.3',
    traits: ['vip', 'haproxy', 'balancer-on-master'],
    plays: [['cut-master', 3.5, 19.4]],
  },
  {
    ...earlier,
    design: 'external-etcd',
    traits: ['vip', 'haproxy', 'external-etcd'],
    plays: [
      ['cut-master', 0.7, 19.4],
      ['cut-vip', 3.5, 3.6],
      ['cut-etcd', 1.5, 10],
      ['replace-etcd-member', 1.1],
      ['replace-load-balancer', 0.6],
      ['no-quorum', 137],
      ['restore', 58],
      ['collect', 0.8],
    ],
  },
  {
    ...earlier,
    design: 'node-proxies',
    traits: ['node-proxy'],
    plays: [
      ['cut-master', 1.5, 19.4],
      ['replace-master', 1],
      ['kubelet-certificate', 0.5],
    ],
  },
  {
    ...earlier,
    design: 'bank',
    traits: ['external-lb', 'mirrors', 'http-proxy', 'company-ca', 'encryption', 'audit-log'],
    plays: [
      ['cut-master', 2.5, 19.4],
      ['no-api', 87],
      ['no-quorum', 97],
      ['etcd-full', 6.5],
      ['restore', 44],
      ['certificates', 0.5],
      ['secrets-key', 0.6],
    ],
  },
];
