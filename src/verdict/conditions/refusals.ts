import { fixedSettings, onSealedHost, unsupportedEtcd } from './installer-limits.ts';
import { statedIndex } from '../../design/graph/stated.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { MessageData } from '../../design/model/message.ts';
import { isWaived } from '../../design/model/waivers.ts';
import { familyMismatch } from './families.ts';
import { wrongInitialCluster } from './initial-cluster.ts';
import * as kubeadm from './kubeadm.ts';
import { violationsOf } from './violations.ts';

/** A problem because of which the cluster cannot be installed. */
export interface InstallRefusal {
  /** The rule that reports it. */
  readonly rule: RefusalRule;
  readonly about: string;
  readonly data: MessageData;
}

const design = (index: TopologyIndex): TopologyIndex[] => [index];
const hosts = ({ topology }: TopologyIndex) => topology.hosts;
const clusters = ({ topology }: TopologyIndex) => topology.etcdClusters;

/** What the installer or etcd can refuse, by the rule that reports it. */
const conditions = {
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
  'network/ip-invalid': violationsOf(design, kubeadm.invalidNetworks),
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
    conditions[rule](stated).flatMap(({ about, refused, data = {} }) =>
      refused === true && !isWaived(waivers, rule, about) ? [{ rule, about, data }] : [],
    ),
  );
}
