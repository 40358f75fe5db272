import { domainsOfKind } from '../../diagnostics/support/domains.ts';
import { Draft } from '../../diagnostics/support/draft.ts';
import { spreadHosts } from '../../diagnostics/support/spread.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Localized } from '../../../design/model/message.ts';
import type { Component } from '../../../design/model/topology.ts';
import { fromDraft, mostTouched, type Candidate } from '../candidate.ts';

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
export function* spread(index: TopologyIndex): Iterable<Candidate> {
  for (const kind of kinds) {
    const domains = domainsOfKind(index, kind);
    if (domains.length < 2) continue;
    const names = domains.map(({ name }) => name);
    const places = names.length > mostNames ? [...names.slice(0, mostNames), '…'] : names;
    for (const each of [...(Object.keys(groups) as Group[]), 'all'] as const) {
      const layers = each === 'all' ? (Object.keys(groups) as Group[]) : [each];
      const size = layers.reduce((sum, group) => sum + groups[group](index).length, 0);
      if (size > mostTouched) continue;
      const draft = new Draft(index);
      for (const group of layers) {
        const now = () => groups[group](draft.index);
        spreadHosts(draft, now, kind, Math.ceil(now().length / domains.length));
      }
      const id = `spread:${kind}:${each}`;
      yield* fromDraft(draft, id, id, texts[each], { places });
    }
  }
}
