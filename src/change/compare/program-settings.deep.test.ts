import { expect, it } from 'vitest';
import { stackedDesign } from '../../testing/plans/planned.ts';
import { replayPlan } from '../../testing/plans/replay-plan.ts';
import { planChange } from '../make-plan.ts';

it('restarts the masters for a changed feature gate', () => {
  const [from, to] = [stackedDesign(3), stackedDesign(3)];
  to.cluster.featureGates = { RootlessControlPlane: true };
  expect(planChange(from, to).steps.map(({ kind }) => kind)).toContain('restart-masters');
  expect(replayPlan(from, planChange(from, to))).toEqual([]);
});
