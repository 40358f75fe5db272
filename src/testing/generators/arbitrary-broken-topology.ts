import * as fc from 'fast-check';
import { topologySchema, type Topology } from '../../design/model/topology.ts';
import { arbitraryTopology, elementAtModulo } from './arbitrary-topology.ts';

const anyIndex = () => fc.nat(30);

/**
 * Topologies that match the schema but cannot be opened: duplicate ids, references to missing or
 * wrong elements, cyclic domains. Code that works on these works on any topology.
 */
export function arbitraryBrokenTopology(): fc.Arbitrary<Topology> {
  const ids = fc.constantFrom('d0', 'd1', 'h0', 'h1', 'c0', 'c1', 'k0', 'p0', 'l0', 'nowhere');
  const damage = fc.record({ what: fc.nat(7), at: anyIndex(), id: ids });
  return fc
    .tuple(arbitraryTopology(), fc.array(damage, { minLength: 1, maxLength: 8 }))
    .map(([topology, damages]) => {
      for (const { what, at, id } of damages) breakReference(topology, what, at, id);
      return topologySchema.parse(topology);
    });
}

function breakReference(topology: Topology, what: number, at: number, id: string): void {
  const domain = elementAtModulo(topology.failureDomains, at);
  const host = elementAtModulo(topology.hosts, at);
  const component = elementAtModulo(topology.components, at);
  const cluster = elementAtModulo(topology.etcdClusters, at);
  const endpoint = elementAtModulo(topology.endpoints, at);
  const link = elementAtModulo(topology.links, at);
  if (what === 0 && domain) domain.parent = id;
  if (what === 1 && host) host.failureDomain = id;
  if (what === 2 && component) component.host = id;
  if (what === 3 && cluster) cluster.members.push({ component: id, learner: false });
  if (what === 4 && endpoint && 'members' in endpoint && Array.isArray(endpoint.members)) {
    endpoint.members.push(id);
  }
  if (what === 5 && link) link.from = id;
  if (what === 6 && link) link.to = id;
  if (what === 7) {
    const twin = elementAtModulo([domain, host, component, endpoint], at);
    if (twin) twin.id = id;
  }
}
