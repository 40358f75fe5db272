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
  /** The key of the rule's message. Absent for its first message. */
  readonly says?: string;
  readonly about: string;
  readonly data: MessageData;
}

const wholeDesign = (index: TopologyIndex): TopologyIndex[] => [index];
const allHosts = ({ topology }: TopologyIndex) => topology.hosts;
const allEtcdClusters = ({ topology }: TopologyIndex) => topology.etcdClusters;

/**
 * The checks that can prevent an installation, by rule ID. Mistyped addresses come first, because
 * they cause other problems.
 */
const conditions = {
  'network/ip-invalid': violationsOf(wholeDesign, (index) => [
    ...invalidAddresses(index),
    ...kubeadm.invalidNetworks(index),
  ]),
  'network/ip-duplicate': violationsOf(wholeDesign, duplicateAddress),
  'lb/vip-is-host-ip': violationsOf(virtualIps, isHostAddress),
  'control-plane/unusable-setting': violationsOf(wholeDesign, unusableApiSettings),
  'control-plane/api-version': violationsOf(wholeDesign, kubeadm.oldConfigApi),
  'control-plane/feature-gate': violationsOf(wholeDesign, kubeadm.unknownGate),
  'etcd/kubeadm-min-version': violationsOf(allEtcdClusters, kubeadm.oldExternalEtcd),
  'etcd/initial-cluster': violationsOf(allEtcdClusters, wrongInitialCluster),
  'control-plane/installer-setting': violationsOf(wholeDesign, fixedSettings),
  'etcd/installer-placement': violationsOf(allEtcdClusters, unsupportedEtcd),
  'lb/sealed-host': violationsOf(({ loadBalancers }) => loadBalancers, onSealedHost),
  'naming/hostname-invalid': violationsOf(allHosts, kubeadm.invalidHostName),
  'naming/hostname-duplicate': violationsOf(wholeDesign, kubeadm.sameHostName),
  'network/family-mismatch': violationsOf(wholeDesign, familyMismatch),
  'network/pod-mask-diff': violationsOf(wholeDesign, kubeadm.largePodNetwork),
  'network/service-large': violationsOf(wholeDesign, kubeadm.largeServiceNetwork),
  'network/service-small': violationsOf(wholeDesign, kubeadm.smallServiceNetwork),
  'sizing/master-min': violationsOf(wholeDesign, kubeadm.smallMaster),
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
