import { ensureFront, pairLoadBalancers } from '../../../design/commands/layers/front.ts';
import { growMastersTo } from '../../../design/commands/layers/grow.ts';
import { indexTopology, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { groupBy } from '../../../design/model/group-by.ts';
import { freeId, usedIds } from '../../../design/model/ids.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { listedUnknown, type FactId, type UnknownFact } from '../../../design/model/unknown.ts';
import { DesignDraft } from '../../../design/commands/draft.ts';
import { placeEtcd } from './etcd-question.ts';

/**
 * The design as if every unknown fact were as good as it can be: the load balancer has a partner, the
 * backups exist. A problem that this design does not have may not exist.
 */
export function bestCase(
  index: TopologyIndex,
  facts: readonly UnknownFact[] = listedUnknown(index.topology),
): TopologyIndex {
  if (facts.length === 0) return index;
  let { topology } = index;
  for (const [fact, alike] of groupBy(facts, (each) => each.fact)) {
    topology = filled[fact]?.(topology, new Set(alike.map(({ element }) => element))) ?? topology;
  }
  const grown = facts.flatMap(({ fact }) => grow[fact] ?? []);
  if (grown.length > 0) {
    const draft = new DesignDraft(topology === index.topology ? index : indexTopology(topology));
    for (const add of grown) add(draft);
    ({ topology } = draft.index);
  }
  // What has a value now is no longer unknown. An unknown version stays without one, and rules can
  // report what is wrong wherever etcd runs.
  const { checks } = index.topology;
  const unknown = checks.unknown?.filter(
    ({ fact, element }) =>
      fact === 'etcd-placement' ||
      !(fact in filled || fact in grow) ||
      !facts.some((each) => each.fact === fact && each.element === element),
  );
  return indexTopology({ ...topology, checks: { ...checks, unknown } });
}

/** Any value will do, because only its absence is a problem. */
const something = 'unknown.example.internal';

type Elements = ReadonlySet<string | undefined>;
type Fill = (topology: Topology, elements: Elements) => Topology;

const filled: Readonly<Partial<Record<FactId, Fill>>> = {
  endpoint: (topology) => ({
    ...topology,
    cluster: { ...topology.cluster, endpoint: something },
  }),
  // The range is for examples, so no host of the design has one of them.
  address: (topology, elements) => ({
    ...topology,
    hosts: topology.hosts.map((host, at) =>
      elements.has(host.id) ? { ...host, addresses: [`2001:db8::${(at + 1).toString(16)}`] } : host,
    ),
  }),
  'vip-address': (topology, elements) => ({
    ...topology,
    endpoints: topology.endpoints.map((each) =>
      elements.has(each.id) && 'address' in each ? { ...each, address: '2001:db8:ffff::1' } : each,
    ),
  }),
  backup: (topology, elements) => withEtcd(topology, elements, { backupTarget: something }),
  'certificate-lifetime': (topology, elements) =>
    withEtcd(topology, elements, { certificateRenewal: true }),
  zones: (topology) => {
    const id = freeId('zone', usedIds(topology));
    return {
      ...topology,
      failureDomains: [...topology.failureDomains, { id, kind: 'zone', name: id }],
      hosts: topology.hosts.map((host) => ({ failureDomain: id, ...host })),
    };
  },
};

function withEtcd(topology: Topology, elements: Elements, patch: object): Topology {
  const etcdClusters = topology.etcdClusters.map((each) =>
    elements.has(each.id) ? { ...each, ...patch } : each,
  );
  return { ...topology, etcdClusters };
}

/** Additions that also create links, in the order in which they need each other. */
const grow: Readonly<Partial<Record<FactId, (draft: DesignDraft) => void>>> = {
  masters: addUsualMasters,
  'etcd-placement': placeEtcd,
  'load-balancers': addPartner,
};

/** Adds masters up to the usual three. */
export function addUsualMasters(draft: DesignDraft): void {
  growMastersTo(draft, 3);
}

/** Adds what may be missing between clients and masters, so that two hosts can hold the VIP. */
export function addPartner(draft: DesignDraft): void {
  if (draft.index.loadBalancers.length === 0) ensureFront(draft);
  else pairLoadBalancers(draft);
}
