import {
  overridesFixedSetting,
  balancerOnImmutableNode,
  unsupportedEtcd,
} from './installer-limits.ts';
import { indexWithoutAssumptions } from '../../design/graph/stated.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { virtualIps } from '../../design/graph/virtual-ips.ts';
import type { MessageData } from '../../design/model/message.ts';
import { isWaived } from '../../design/model/waivers.ts';
import { ipFamilyMismatch } from './families.ts';
import { wrongInitialCluster } from './initial-cluster.ts';
import * as kubeadm from './kubeadm.ts';
import { duplicateAddress } from './masters.ts';
import { invalidAddresses } from './missing.ts';
import { unusableApiSettings } from './unusable-settings.ts';
import { vipUsesHostAddress } from './vips.ts';
import { violationFinder } from './violations.ts';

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
  'network/ip-invalid': violationFinder(wholeDesign, (index) => [
    ...invalidAddresses(index),
    ...kubeadm.invalidNetworks(index),
  ]),
  'network/ip-duplicate': violationFinder(wholeDesign, duplicateAddress),
  'lb/vip-is-host-ip': violationFinder(virtualIps, vipUsesHostAddress),
  'control-plane/unusable-setting': violationFinder(wholeDesign, unusableApiSettings),
  'control-plane/api-version': violationFinder(wholeDesign, kubeadm.tooOldForV1beta4),
  'control-plane/feature-gate': violationFinder(wholeDesign, kubeadm.unknownFeatureGate),
  'etcd/kubeadm-min-version': violationFinder(allEtcdClusters, kubeadm.oldExternalEtcd),
  'etcd/initial-cluster': violationFinder(allEtcdClusters, wrongInitialCluster),
  'control-plane/installer-setting': violationFinder(wholeDesign, overridesFixedSetting),
  'etcd/installer-placement': violationFinder(allEtcdClusters, unsupportedEtcd),
  'lb/sealed-host': violationFinder(({ loadBalancers }) => loadBalancers, balancerOnImmutableNode),
  'naming/hostname-invalid': violationFinder(allHosts, kubeadm.invalidHostName),
  'naming/hostname-duplicate': violationFinder(wholeDesign, kubeadm.duplicateHostName),
  'network/family-mismatch': violationFinder(wholeDesign, ipFamilyMismatch),
  'network/pod-mask-diff': violationFinder(wholeDesign, kubeadm.largePodNetwork),
  'network/service-large': violationFinder(wholeDesign, kubeadm.largeServiceNetwork),
  'network/service-small': violationFinder(wholeDesign, kubeadm.smallServiceNetwork),
  'sizing/master-min': violationFinder(wholeDesign, kubeadm.undersizedMaster),
} as const;

export type RefusalRule = keyof typeof conditions;

/** Returns the problems because of which a new cluster cannot be installed. */
export function installBlockersOf(index: TopologyIndex): readonly InstallRefusal[] {
  const { waivers } = index.topology.checks;
  const stated = indexWithoutAssumptions(index);
  return (Object.keys(conditions) as RefusalRule[]).flatMap((rule) =>
    conditions[rule](stated).flatMap(({ about, refused, says, data = {} }) =>
      refused === true && !isWaived(waivers, rule, about)
        ? [{ rule, about, data, ...(says && { says }) }]
        : [],
    ),
  );
}
