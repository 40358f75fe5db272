import { expect, it } from 'vitest';
import { withAddressesByName, planWithTexts } from '../../../testing/plans/planned.ts';
import { topology } from '../../../testing/topology-builder.ts';

it('stops kube-vip on every master after clients have another endpoint', () => {
  const from = withAddressesByName(topology().stacked(3).kubeVip('10.0.0.101').build());
  const to = withAddressesByName(topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build());
  const { titles, steps } = planWithTexts(from, to);
  expect(titles).toContain('Remove the old endpoint, kube-vip');
  expect(steps('remove-endpoint')[0]?.run).toMatch(
    /master-1,master-2,master-3 'rm -f \S+kube-vip\.yaml/,
  );
});
