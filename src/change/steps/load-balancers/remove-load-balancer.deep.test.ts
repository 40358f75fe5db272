import { expect, it } from 'vitest';
import { planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';

it('moves the VIP before the load balancer stops, and warns about redundancy', () => {
  const { plan, steps } = planWithTexts(stackedDesign(3), stackedDesign(3, 1));
  expect(steps('remove-load-balancer')[0]?.run).toMatch(
    /lb-2 '.*disable --now keepalived[^]*lb-2 '.*disable --now haproxy/,
  );
  expect(plan.steps.some(({ losesApi }) => losesApi)).toBe(false);
  expect(plan.steps.at(-1)?.after.critical).toEqual(['host-lb1']);
});
