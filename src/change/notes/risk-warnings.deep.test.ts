import { expect, it } from 'vitest';
import { withAddressesByName, planWithTexts, stackedDesign } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';

it('names hosts that the API cannot lose while another one is away', () => {
  const design = () =>
    withAddressesByName(topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build());
  const to = design();
  to.hosts.find(({ name }) => name === 'lb-2')!.failureDomain = 'zone-c';
  expect(planWithTexts(design(), to).steps('carry-host')[0]?.warnings).toEqual([
    'During this step, the API depends on lb-1 staying up.',
    expect.stringContaining('shuts down lb-2'),
  ]);
});

it('names none if hosts are away one at a time', () => {
  const to = stackedDesign(3);
  to.cluster.kubernetesVersion = '1.35.1';
  const [masters] = planWithTexts(stackedDesign(3), to, ['host-m2']).steps('upgrade-kubernetes');
  expect(masters?.warnings).toEqual([expect.stringMatching(/^Hosts go down one at a time/)]);
});
