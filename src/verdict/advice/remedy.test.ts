import { expect, it } from 'vitest';
import { applyCommand } from '../../design/commands/apply.ts';
import { checkDesign } from '../../verdict/diagnostics/run.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import { sayVerdict } from '../../verdict/statement/say-verdict.ts';
import { remedyOf } from './remedy.ts';

const judged = (id: string) => {
  const index = indexTopology(templateById(id)!.build());
  return { index, remedy: remedyOf(index, checkDesign(index).findings) };
};

it.each(['bad-two-zones-2-1', 'bad-load-balancers-one-zone'])('repairs %s', (id) => {
  const { index, remedy } = judged(id);
  const { label, commands } = remedy!;
  const result = applyCommand(index.topology, { type: 'batch', label, commands });
  if (!result.ok) throw new Error('refused');
  const repaired = indexTopology(result.topology);
  expect(sayVerdict(repaired).state).toBe('survives');
});

it('offers nothing for a design that holds', () => {
  expect(judged('stacked-3-zones').remedy).toBeNull();
});
