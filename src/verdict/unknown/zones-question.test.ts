import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { applyCommand } from '../../design/commands/apply.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { questionOf } from './questions.ts';

it('puts each master into a zone of its own, or leaves all in one', () => {
  const design = topology()
    .stacked(3)
    .with(({ checks }) => {
      checks.unknown = [{ fact: 'zones' }];
    })
    .build();
  const { answers } = questionOf(indexTopology(design), { fact: 'zones' })!;
  const zonesAfter = answers.map(({ label, commands }) => {
    const result = applyCommand(design, { type: 'batch', label, commands });
    if (!result.ok) throw new Error('refused');
    expect(result.topology.checks.unknown ?? []).toEqual([]);
    return new Set(result.topology.hosts.map(({ failureDomain }) => failureDomain)).size;
  });
  expect(zonesAfter).toEqual([3, 1]);
});
