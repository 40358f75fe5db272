import { fixedSettings, onSealedHost, unsupportedEtcd } from './installer-limits.ts';
import { statedIndex } from '../../design/graph/stated.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { virtualIps } from '../../design/graph/virtual-ips.ts';
import type { MessageData } from '../../design/model/message.ts';
import { isWaived } from '../../design/model/waivers.ts';
import { familyMismatch } from './families.ts';
import { wrongInitialCluster } from './initial-cluster.ts';
import * as kubeadm from './kubeadm.ts';
import { duplicateAddress } from './masters.ts';
import { invalidAddresses } from './missing.ts';
import { unusableApiSettings } from './unusable-settings.ts';
import { isHostAddress } from './vips.ts';
import { violationsOf } from './violations.ts';

/** A problem because of which the cluster cannot be installed. */
export interface InstallRefusal {
  /** The rule that reports it. */
  readonly rule: RefusalRule;
  /** The id of the rule's text, if it is not the first one. */
  readonly says?: string;
  readonly about: string;
  readonly data: MessageData;
}

const design = (index: TopologyIndex): TopologyIndex[] => [index];
const hosts = ({ topology }: TopologyIndex) => topology.hosts;
const clusters = ({ topology }: TopologyIndex) => topology.etcdClusters;

/** What prevents an installation, by rule. Typing errors come first, because they cause others. */
const conditions = {
  'network/ip-invalid': violationsOf(design, (index) => [
    ...invalidAddresses(index),
    ...kubeadm.invalidNetworks(index),
  ]),
  'network/ip-duplicate': violationsOf(design, duplicateAddress),
  'lb/vip-is-host-ip': violationsOf(virtualIps, isHostAddress),
  'control-plane/unusable-setting': violationsOf(design, unusableApiSettings),
  'control-plane/api-version': violationsOf(design, kubeadm.oldConfigApi),
  'control-plane/feature-gate': violationsOf(design, kubeadm.unknownGate),
  'etcd/kubeadm-min-version': violationsOf(clusters, kubeadm.oldExternalEtcd),
  'etcd/initial-cluster': violationsOf(clusters, wrongInitialCluster),
  'control-plane/installer-setting': violationsOf(design, fixedSettings),
  'etcd/installer-placement': violationsOf(clusters, unsupportedEtcd),
  'lb/sealed-host': violationsOf(({ loadBalancers }) => loadBalancers, onSealedHost),
  'naming/hostname-invalid': violationsOf(hosts, kubeadm.invalidHostName),
  'naming/hostname-duplicate': violationsOf(design, kubeadm.sameHostName),
  'network/family-mismatch': violationsOf(design, familyMismatch),
  'network/pod-mask-diff': violationsOf(design, kubeadm.largePodNetwork),
  'network/service-large': violationsOf(design, kubeadm.largeServiceNetwork),
  'network/service-small': violationsOf(design, kubeadm.smallServiceNetwork),
  'sizing/master-min': violationsOf(design, kubeadm.smallMaster),
} as const;

export type RefusalRule = keyof typeof conditions;

/** Returns the problems because of which a new cluster cannot be installed. */
export function refusalsOf(index: TopologyIndex): readonly InstallRefusal[] {
  const { waivers } = index.topology.checks;
  const stated = statedIndex(index);
  return (Object.keys(conditions) as RefusalRule[]).flatMap((rule) =>
    conditions[rule](stated).flatMap(({ about, refused, says, data = {} }) =>
      refused === true && !isWaived(waivers, rule, about)
        ? [{ rule, about, data, ...(says && { says }) }]
        : [],
    ),
  );
}
