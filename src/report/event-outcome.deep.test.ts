import { expect, it } from 'vitest';
import { planServiceEdit } from '../design/commands/elements/edit-service.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { runCommands } from '../testing/edits/run-commands.ts';
import { topology } from '../testing/topology-builder.ts';
import { outcomeOfLosses } from './event-outcome.ts';

it('does not say “Keeps working” of a loss that takes down the only DNS server', () => {
  const plain = topology()
    .cluster({ endpoint: 'api.shop.net' })
    .stacked(3)
    .cloudLoadBalancer()
    .build();
  const [dns, other] = plain.hosts.map(({ id }) => id) as [string, string];
  const design = runCommands(plain, planServiceEdit(indexTopology(plain), 'DNS', { hosts: [dns] }));
  const colourAfter = (id: string) => outcomeOfLosses(indexTopology(design), [[id]]).colour;
  expect([colourAfter(dns), colourAfter(other)]).toEqual(['amber', 'green']);
});
