import { expect, it } from 'vitest';
import { withAddressesByName, planWithTexts } from '../../../testing/plans/planned.ts';
import { topology } from '../../../testing/topology-builder.ts';

it('keeps the targets of a load balancer without Terraform files', () => {
  const design = (masters: number) =>
    withAddressesByName(topology().stacked(masters).cloudLoadBalancer('other').build());
  const [add] = planWithTexts(design(3), design(5)).steps('add-master');
  expect(add?.run).toMatch(
    /join\.sh.*\n.*install\.sh\nAdd the new master to the targets of .*“cloud”/,
  );
  const [remove] = planWithTexts(design(5), design(3)).steps('remove-master');
  expect(remove?.run).toMatch(/kubeadm reset[^]*Then delete the master from the targets/);
});

it('mentions no targets without a cloud load balancer', () => {
  const design = (masters: number) =>
    withAddressesByName(topology().stacked(masters).loadBalancers(2).vip('10.0.0.100').build());
  expect(planWithTexts(design(3), design(5)).steps('add-master')[0]?.run).not.toContain('targets');
});
