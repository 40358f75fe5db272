import { indexWithoutAssumptions } from '../../design/graph/stated.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { virtualIps } from '../../design/graph/virtual-ips.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import type {
  Endpoint,
  EtcdCluster,
  Host,
  LoadBalancer,
  VipEndpoint,
} from '../../design/model/topology.ts';
import type { UnknownFact } from '../../design/model/provenance/unknown-facts.ts';
import { isWaived } from '../../design/model/requirements/waivers.ts';
import {
  endpointMatchesNothing,
  endpointIsOneMaster,
  unusedEndpoint,
  endpointPortMismatch,
} from './api-endpoint.ts';
import type { Condition } from './condition.ts';
import * as etcd from './etcd.ts';
import {
  lacksSiteFailover,
  devicesLackRedundancy,
  externalBalancers,
} from './external-balancers.ts';
import { ipFamilyMismatch } from './families.ts';
import { portBlocked } from './firewalls.ts';
import { faultyElements, importedFaults } from './imported-faults.ts';
import * as balancers from './load-balancers.ts';
import * as masters from './masters.ts';
import { hostsInPodNetwork } from './overlaps.ts';
import { overridingFlags } from './overriding-flags.ts';
import { violationFinder } from './violations.ts';
import { rejectedReadyzChecks } from './rejected-readyz-checks.ts';
import * as vips from './vips.ts';

/**
 * A configuration fault that permanently disables parts of a design, such as an HAProxy that cannot
 * start.
 */
export interface Stop {
  /** The rule that reports it. */
  readonly rule: string;
  /** ID of the element with the problem. Waivers are matched against it. */
  readonly about: string;
  /** IDs of the disabled parts. See `Violation.stops`. */
  readonly ids: readonly string[];
  /** The open question that decides whether the fault exists. See `Violation.assumes`. */
  readonly assumes?: UnknownFact | undefined;
}

/** Runs one condition on a design, and returns the faults that disable parts of it. */
type Check = (index: TopologyIndex) => readonly Omit<Stop, 'rule'>[];

function faultCheck<Element extends object>(
  elementsOf: (index: TopologyIndex) => readonly Element[],
  condition: Condition<Element, string>,
): Check {
  const problemsIn = violationFinder(elementsOf, condition);
  return (index) =>
    problemsIn(index).flatMap(({ about, stops: ids = [], assumes }) =>
      ids.length === 0 ? [] : [{ about, ids, ...(assumes && { assumes }) }],
    );
}

const allEndpoints = ({ topology }: TopologyIndex): readonly Endpoint[] => topology.endpoints;
const wholeDesign = (index: TopologyIndex): TopologyIndex[] => [index];
const allHosts = ({ topology }: TopologyIndex): readonly Host[] => topology.hosts;
const allEtcdClusters = ({ topology }: TopologyIndex): readonly EtcdCluster[] =>
  topology.etcdClusters;
const allBalancers = ({ loadBalancers }: TopologyIndex): readonly LoadBalancer[] => loadBalancers;
const keepalivedVips = ({ topology }: TopologyIndex): { readonly endpoint: VipEndpoint }[] =>
  topology.endpoints.flatMap((endpoint) => (endpoint.kind === 'vip' ? [{ endpoint }] : []));

/**
 * The checks for faults that disable parts of a design, by the ID of the rule that reports them.
 */
export const conditions = {
  'control-plane/bind-address': faultCheck(wholeDesign, masters.bindAddressProblems),
  'control-plane/colocated': faultCheck(allHosts, masters.mastersShareHost),
  'control-plane/endpoint-mismatch': faultCheck(wholeDesign, endpointMatchesNothing),
  'control-plane/endpoint-node-ip': faultCheck(wholeDesign, endpointIsOneMaster),
  'control-plane/endpoint-port': faultCheck(allEndpoints, endpointPortMismatch),
  'control-plane/endpoint-unused': faultCheck(allEndpoints, unusedEndpoint),
  'control-plane/overriding-flag': faultCheck(wholeDesign, overridingFlags),
  'control-plane/unusable-setting': faultCheck(wholeDesign, vips.invalidInterfaces),
  'etcd/advertise-loopback': faultCheck(allEtcdClusters, etcd.advertisesLoopback),
  'etcd/election-max': faultCheck(allEtcdClusters, etcd.electionTimeoutTooLong),
  'etcd/election-ratio': faultCheck(allEtcdClusters, etcd.electionTimeoutTooShort),
  'etcd/listen-dns': faultCheck(allEtcdClusters, etcd.listensOnDnsName),
  'etcd/removed-flag': faultCheck(allEtcdClusters, etcd.usesRemovedEtcdFlag),
  'etcd/state-flag': faultCheck(allEtcdClusters, etcd.wrongInitialClusterState),
  'lb/external-address': faultCheck(externalBalancers, lacksSiteFailover),
  'lb/external-devices': faultCheck(externalBalancers, devicesLackRedundancy),
  'lb/fd-limit': faultCheck(allBalancers, balancers.fileLimitTooLow),
  'lb/imported-fault': faultCheck(faultyElements, importedFaults),
  'lb/kube-vip-stays': faultCheck(allEndpoints, vips.kubeVipOutlivesMaster),
  'lb/l7-mode': faultCheck(allBalancers, balancers.terminatesTls),
  'lb/port-clash': faultCheck(allBalancers, balancers.portTaken),
  'lb/priority-255': faultCheck(allBalancers, vips.invalidPriority),
  'lb/readyz-anonymous': faultCheck(wholeDesign, rejectedReadyzChecks),
  'lb/script-user': faultCheck(keepalivedVips, vips.scriptUserMissing),
  'lb/vip-bind': faultCheck(allBalancers, balancers.lacksNonlocalBind),
  'lb/vip-duplicate': faultCheck(virtualIps, vips.duplicateVipAddress),
  'lb/vip-is-host-ip': faultCheck(virtualIps, vips.vipUsesHostAddress),
  'lb/vip-subnet': faultCheck(virtualIps, vips.vipOutsideSubnet),
  'lb/vrid-range': faultCheck(keepalivedVips, vips.invalidRouterId),
  'lb/vrid-collision': faultCheck(keepalivedVips, vips.sharedRouterId),
  'lb/vrrp-firewall': faultCheck(wholeDesign, vips.vrrpBlocked),
  'lb/vrrp-public-cloud': faultCheck(virtualIps, vips.vipInPublicCloud),
  'lb/vrrp-strict': faultCheck(keepalivedVips, vips.vrrpStrictConflict),
  'naming/etcd-name': faultCheck(allEtcdClusters, etcd.duplicateMemberName),
  'naming/haproxy-server': faultCheck(wholeDesign, balancers.duplicateBackendName),
  'network/family-mismatch': faultCheck(wholeDesign, ipFamilyMismatch),
  'network/ip-duplicate': faultCheck(wholeDesign, masters.duplicateAddress),
  'network/pod-node-overlap': faultCheck(wholeDesign, hostsInPodNetwork),
  'network/port-blocked': faultCheck(wholeDesign, portBlocked),
  'network/service-order': faultCheck(wholeDesign, masters.serviceFamilyMismatch),
  'network/vip-in-cluster-cidr': faultCheck(virtualIps, vips.vipInClusterNetwork),
} as const satisfies Readonly<Record<string, Check>>;

const known = new WeakMap<TopologyIndex, readonly Stop[]>();

/**
 * Returns the configuration faults that permanently disable parts of a design, except waived ones.
 * Cached for each index.
 */
export function configFaultsOf(index: TopologyIndex): readonly Stop[] {
  let stops = known.get(index);
  if (stops === undefined) {
    const { waivers } = index.topology.checks;
    const stated = indexWithoutAssumptions(index);
    stops = Object.entries<Check>(conditions).flatMap(([rule, check]) =>
      check(stated).flatMap((stop) =>
        isWaived(waivers, rule, stop.about) ? [] : [{ rule, ...stop }],
      ),
    );
    known.set(index, stops);
  }
  return stops;
}

/**
 * Returns a copy of `index` for which `configFaultsOf` omits the faults that match `without`, by default
 * all. The analysis then treats their parts as working.
 */
export function withoutConfigFaults(
  index: TopologyIndex,
  without: (stop: Stop) => boolean = () => true,
): TopologyIndex {
  const stops = configFaultsOf(index);
  const rest = stops.filter((stop) => !without(stop));
  if (rest.length === stops.length) return index;
  const sound = { ...index };
  known.set(sound, rest);
  return sound;
}

const disabledPartIds = memoizeWeak(
  (stops: readonly Stop[]) => new Set(stops.flatMap(({ ids }) => ids)),
);

/**
 * Whether a configuration fault permanently disables this part. `id` is as in `Violation.stops`.
 */
export function isDisabledByFault(index: TopologyIndex, id: string): boolean {
  return disabledPartIds(configFaultsOf(index)).has(id);
}
