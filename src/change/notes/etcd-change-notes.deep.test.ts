import { expect, it } from 'vitest';
import { stackedDesign } from '../../testing/plans/planned.ts';
import { checkedPlan } from '../checked-plan.ts';
import { planText } from '../output/plan-report.ts';

it('does not say that no host needs a change if a learner becomes a voter', () => {
  const running = structuredClone(stackedDesign(3));
  running.etcdClusters[0]!.members[2]!.learner = true;
  const said = planText(checkedPlan(running, stackedDesign(3)), 'en');
  expect(said).toContain('etcdctl member promote');
  expect(said).not.toContain('No host needs');
});
