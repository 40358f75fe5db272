import { expect } from 'vitest';
import {
  possibleOffers,
  type OfferFamily,
  type Offer,
} from '../../design/commands/offers/offer.ts';
import { applyCommand } from '../../design/commands/apply.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';

/** A change that Quorate offers for a design, with its label and the design that it produces. */
export interface Made {
  readonly id: string;
  readonly choice: string;
  readonly label: string;
  readonly after: TopologyIndex;
}

/**
 * Applies each change that `family` offers to the original design, except those marked `onRequest`.
 * Throws if one is refused.
 */
export function applyEachOffer(family: OfferFamily, topology: Topology): Made[] {
  const index = indexTopology(topology);
  const isWanted = ({ onRequest }: Offer): boolean => onRequest !== true;
  return [...possibleOffers(index, family(index), isWanted)].map(
    ({ id, choice = id, label, commands }) => {
      const result = applyCommand(topology, { type: 'batch', label, commands });
      if (!result.ok) throw new Error(`${id}: ${renderMessage(result.reason, 'en')}`);
      const text = renderMessage(label, 'en');
      expect(text).not.toMatch(/[{}]/);
      return { id, choice, label: text, after: indexTopology(result.topology) };
    },
  );
}

/** Number of components of a kind per failure domain: `{ 'zone-a': 2, … }`. */
export function countPerDomain(
  index: TopologyIndex,
  kind: 'load-balancer' | 'control-plane' | 'etcd',
): Record<string, number> {
  const held: Record<string, number> = {};
  for (const component of index.topology.components) {
    if (component.kind !== kind) continue;
    const domain = index.hosts.get(component.host)?.failureDomain ?? 'none';
    held[domain] = (held[domain] ?? 0) + 1;
  }
  return held;
}
