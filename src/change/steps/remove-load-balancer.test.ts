import { expect, it } from 'vitest';
import { planWithTexts, stackedDesign } from '../../testing/planned.ts';

it('moves the VIP before the load balancer stops, and warns about redundancy', () => {
  const { plan, steps } = planWithTexts(stackedDesign(3), stackedDesign(3, 1));
  expect(steps('remove-load-balancer')[0]?.run).toContain(
    "./on lb-2 'systemctl disable --now keepalived && systemctl disable --now haproxy'",
  );
  expect(plan.steps.some(({ losesApi }) => losesApi)).toBe(false);
  expect(plan.steps.at(-1)?.after.critical).toEqual(['host-lb1']);
});
