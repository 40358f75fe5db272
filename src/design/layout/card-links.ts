import { membersUsedBy, type TopologyIndex } from '../graph/topology-index.ts';

/**
 * Returns the pairs of cards that links connect, each pair once. Cards are hosts and endpoints.
 * Links within one card are ignored.
 */
export function cardLinks(index: TopologyIndex): readonly (readonly [from: string, to: string])[] {
  const pairs = new Map<string, readonly [string, string]>();
  const add = (from: string, to: string): void => {
    const [a, b] = [from, to].map((id) => index.components.get(id)?.host ?? id);
    if (a !== undefined && b !== undefined && a !== b) pairs.set(`${a} ${b}`, [a, b]);
  };
  for (const endpoint of index.topology.endpoints) {
    if (endpoint.kind !== 'vip' && endpoint.kind !== 'kube-vip') continue;
    for (const member of endpoint.members) add(endpoint.id, member);
  }
  for (const link of index.topology.links) {
    const targets = link.kind === 'stores-in' ? membersUsedBy(index, link) : [link.to];
    for (const to of targets) add(link.from, to);
  }
  return [...pairs.values()];
}
