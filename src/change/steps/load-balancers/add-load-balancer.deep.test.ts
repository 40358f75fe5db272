import { expect, it } from 'vitest';
import { planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';

it('adds the second load balancer after updating the first one', () => {
  const { titles, steps } = planWithTexts(stackedDesign(3, 1), stackedDesign(3));
  expect(titles.slice(1)).toEqual([
    'Prepare the existing hosts for the new ones',
    'Add load balancer lb-2',
  ]);
  const [step] = steps('add-load-balancer');
  expect(step?.run).toMatch(/\n\$ \.\/on lb-2 --send files-1\/hosts\/lb-2 &&\n.*install\.sh$/);
  expect(step?.check).toContain("./on lb-1,lb-2 'ip -o address show to 10.0.0.100'");
  expect(step?.undo).toContain('./lb-2/install.sh --undo');
});

it('copies the VRRP password to a new load balancer before keepalived starts', () => {
  const [from, to] = [stackedDesign(3, 1), stackedDesign(3)];
  for (const { endpoints } of [from, to])
    Object.assign(endpoints[0]!, { authentication: true, vrrpVersion: 2 });
  const [step] = planWithTexts(from, to).steps('add-load-balancer');
  expect(step?.run).toMatch(
    /\.\/on lb-1 'cat \S+vrrp-password .*' \| \.\/on lb-2 .*vrrp-password.*\n[^]*install\.sh/,
  );
});

it('waits until a load balancer that keeps its name responds at its new address', () => {
  const to = stackedDesign(3);
  to.hosts.find(({ name }) => name === 'lb-2')!.addresses = ['10.0.0.19'];
  const { plan } = planWithTexts(stackedDesign(3), to);
  const [first] = plan.steps.find(({ kind }) => kind === 'add-load-balancer')?.run ?? [];
  expect(first).toMatchObject({
    text: { data: { host: 'lb-2', address: '10.0.0.19' } },
    byHand: { isDone: ['./on lb-2 true'] },
  });
});
