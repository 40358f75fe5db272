import { domainsOfKind } from '../../../graph/domains.ts';
import type { TopologyIndex } from '../../../graph/topology-index.ts';
import { message, type Localized } from '../../../model/message.ts';
import type { Component } from '../../../model/topology.ts';
import { mostTouched, type Offer } from '../offer.ts';
import { spreadLayer } from '../../layers/spread-layer.ts';

const kinds = ['zone', 'rack', 'hypervisor', 'power', 'switch'] as const;

const groups = {
  voters: (index) => index.etcdMembers.filter(({ id }) => !index.learners.has(id)),
  masters: (index) => index.controlPlanes,
  balancers: (index) => index.loadBalancers,
} satisfies Record<string, (index: TopologyIndex) => readonly Component[]>;
type Group = keyof typeof groups;

const texts: Readonly<Record<Group | 'all', Localized>> = {
  voters: { en: 'Spread the etcd members evenly across {places}' },
  masters: { en: 'Spread the masters evenly across {places}' },
  balancers: { en: 'Spread the load balancers evenly across {places}' },
  all: { en: 'Spread load balancers, masters and etcd members evenly across {places}' },
};

/** Maximum number of names in a label. */
const mostNames = 4;

/** Spreads hosts as evenly as possible over the existing domains of a kind. */
export function* evenSpreadOffers(index: TopologyIndex): Iterable<Offer> {
  for (const kind of kinds) {
    const domains = domainsOfKind(index, kind);
    if (domains.length < 2) continue;
    const names = domains.map(({ name }) => name);
    const places = names.length > mostNames ? [...names.slice(0, mostNames), '…'] : names;
    for (const each of [...(Object.keys(groups) as Group[]), 'all'] as const) {
      const layers = each === 'all' ? (Object.keys(groups) as Group[]) : [each];
      const size = layers.reduce((sum, group) => sum + groups[group](index).length, 0);
      if (size > mostTouched) continue;
      yield {
        id: `spread:${kind}:${each}`,
        label: message(texts[each], { places }),
        edit: (draft) => {
          for (const group of layers) {
            const layer = groups[group](draft.index);
            spreadLayer(draft, layer, kind, Math.ceil(layer.length / domains.length));
          }
        },
      };
    }
  }
}
