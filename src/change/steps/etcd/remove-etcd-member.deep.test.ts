import { expect, it } from 'vitest';
import { externalDesign, planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';

it('moves the leader, removes the member, then stops it', () => {
  const { plan, steps } = planWithTexts(externalDesign(5), externalDesign(3));
  const [step] = steps('remove-etcd-member');
  expect(step?.run).toMatch(
    /if etcd_ctl endpoint status .*; then .*move-leader[^]*member remove[^]*disable --now etcd /,
  );
  expect(plan.steps.some(({ noReturn }) => noReturn)).toBe(false);
});

it('ends the backups on a master that no longer has a member', () => {
  const steps = planWithTexts(stackedDesign(3), externalDesign(3)).steps('remove-etcd-member');
  expect(steps).toHaveLength(3);
  for (const { run } of steps) expect(run).toContain('disable --now etcd-backup.timer');
});
