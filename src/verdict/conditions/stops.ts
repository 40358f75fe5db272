import { statedIndex } from '../../design/graph/stated.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { virtualIps } from '../../design/graph/virtual-ips.ts';
import { memoizeWeak } from '../../design/model/memoize.ts';
import type {
  Endpoint,
  EtcdCluster,
  Host,
  LoadBalancer,
  VipEndpoint,
} from '../../design/model/topology.ts';
import type { UnknownFact } from '../../design/model/unknown.ts';
import { isWaived } from '../../design/model/waivers.ts';
import {
  pointsNowhere,
  pointsToMaster,
  unusedEndpoint,
  endpointPortMismatch,
} from './api-endpoint.ts';
import type { Condition } from './condition.ts';
import * as etcd from './etcd.ts';
import { lacksSiteFailover, devicesTogether, externalBalancers } from './external-balancers.ts';
import { familyMismatch } from './families.ts';
import { portBlocked } from './firewalls.ts';
import { faultyElements, importedFaults } from './imported-faults.ts';
import * as balancers from './load-balancers.ts';
import * as masters from './masters.ts';
import { hostsInPodNetwork } from './overlaps.ts';
import { overridingFlags } from './overriding-flags.ts';
import { violationsOf } from './violations.ts';
import { rejectedChecks } from './rejected-checks.ts';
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

function checkOn<Element extends object>(
  elementsOf: (index: TopologyIndex) => readonly Element[],
  condition: Condition<Element, string>,
): Check {
  const problemsIn = violationsOf(elementsOf, condition);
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
  'control-plane/bind-address': checkOn(wholeDesign, masters.bindAddress),
  'control-plane/colocated': checkOn(allHosts, masters.sharesHost),
  'control-plane/endpoint-mismatch': checkOn(wholeDesign, pointsNowhere),
  'control-plane/endpoint-node-ip': checkOn(wholeDesign, pointsToMaster),
  'control-plane/endpoint-port': checkOn(allEndpoints, endpointPortMismatch),
  'control-plane/endpoint-unused': checkOn(allEndpoints, unusedEndpoint),
  'control-plane/overriding-flag': checkOn(wholeDesign, overridingFlags),
  'control-plane/unusable-setting': checkOn(wholeDesign, vips.invalidInterfaces),
  'etcd/advertise-loopback': checkOn(allEtcdClusters, etcd.advertisesLoopback),
  'etcd/election-max': checkOn(allEtcdClusters, etcd.electionTooLong),
  'etcd/election-ratio': checkOn(allEtcdClusters, etcd.electionTooShort),
  'etcd/listen-dns': checkOn(allEtcdClusters, etcd.listensOnName),
  'etcd/removed-flag': checkOn(allEtcdClusters, etcd.removedFlag),
  'etcd/state-flag': checkOn(allEtcdClusters, etcd.wrongInitialClusterState),
  'lb/external-address': checkOn(externalBalancers, lacksSiteFailover),
  'lb/external-devices': checkOn(externalBalancers, devicesTogether),
  'lb/fd-limit': checkOn(allBalancers, balancers.fileLimitTooLow),
  'lb/imported-fault': checkOn(faultyElements, importedFaults),
  'lb/kube-vip-stays': checkOn(allEndpoints, vips.outlivesMaster),
  'lb/l7-mode': checkOn(allBalancers, balancers.terminatesTls),
  'lb/port-clash': checkOn(allBalancers, balancers.portTaken),
  'lb/priority-255': checkOn(allBalancers, vips.invalidPriority),
  'lb/readyz-anonymous': checkOn(wholeDesign, rejectedChecks),
  'lb/script-user': checkOn(keepalivedVips, vips.userMissing),
  'lb/vip-bind': checkOn(allBalancers, balancers.bindsToForeignAddress),
  'lb/vip-duplicate': checkOn(virtualIps, vips.sharedAddress),
  'lb/vip-is-host-ip': checkOn(virtualIps, vips.isHostAddress),
  'lb/vip-subnet': checkOn(virtualIps, vips.outsideSubnet),
  'lb/vrid-range': checkOn(keepalivedVips, vips.invalidRouterId),
  'lb/vrid-collision': checkOn(keepalivedVips, vips.sharedRouterId),
  'lb/vrrp-firewall': checkOn(wholeDesign, vips.vrrpBlocked),
  'lb/vrrp-public-cloud': checkOn(virtualIps, vips.inPublicCloud),
  'lb/vrrp-strict': checkOn(keepalivedVips, vips.strictMode),
  'naming/etcd-name': checkOn(allEtcdClusters, etcd.sameMemberName),
  'naming/haproxy-server': checkOn(wholeDesign, balancers.sameServerName),
  'network/family-mismatch': checkOn(wholeDesign, familyMismatch),
  'network/ip-duplicate': checkOn(wholeDesign, masters.duplicateAddress),
  'network/pod-node-overlap': checkOn(wholeDesign, hostsInPodNetwork),
  'network/port-blocked': checkOn(wholeDesign, portBlocked),
  'network/service-order': checkOn(wholeDesign, masters.otherServiceFamily),
  'network/vip-in-cluster-cidr': checkOn(virtualIps, vips.inClusterNetwork),
} as const satisfies Readonly<Record<string, Check>>;

const known = new WeakMap<TopologyIndex, readonly Stop[]>();

/**
 * Returns the configuration faults that permanently disable parts of a design, except waived ones.
 * Cached for each index.
 */
export function stopsOf(index: TopologyIndex): readonly Stop[] {
  let stops = known.get(index);
  if (stops === undefined) {
    const { waivers } = index.topology.checks;
    const stated = statedIndex(index);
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
 * Returns a copy of `index` for which `stopsOf` omits the faults that match `without`, by default
 * all. The analysis then treats their parts as working.
 */
export function withoutStops(
  index: TopologyIndex,
  without: (stop: Stop) => boolean = () => true,
): TopologyIndex {
  const stops = stopsOf(index);
  const rest = stops.filter((stop) => !without(stop));
  if (rest.length === stops.length) return index;
  const sound = { ...index };
  known.set(sound, rest);
  return sound;
}

const stoppedIds = memoizeWeak(
  (stops: readonly Stop[]) => new Set(stops.flatMap(({ ids }) => ids)),
);

/**
 * Whether a configuration fault permanently disables this part. `id` is as in `Violation.stops`.
 */
export function isStopped(index: TopologyIndex, id: string): boolean {
  return stoppedIds(stopsOf(index)).has(id);
}
