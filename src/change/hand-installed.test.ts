import { expect, it } from 'vitest';
import type { Topology } from '../design/model/topology.ts';
import { designFromRoles } from '../testing/cast-design.ts';
import { planWithTexts } from '../testing/planned.ts';

const promotion = (): [Topology, Topology] => [
  designFromRoles(['master', 'worker', 'worker']),
  designFromRoles(['master', 'master', 'master']),
];

it('asks before it resets a worker that becomes a master', () => {
  const { plan, steps } = planWithTexts(...promotion());
  expect(plan.steps.find(({ kind }) => kind === 'remove-workers')?.asksFirst).toBe(true);
  expect(steps('remove-workers')[0]?.warnings.join()).toMatch(/host-2.*labels.*taints/);
});
