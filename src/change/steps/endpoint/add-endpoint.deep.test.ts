import { expect, it } from 'vitest';
import { withAddressesByName, planWithTexts } from '../../../testing/plans/planned.ts';
import { topology } from '../../../testing/topology-builder.ts';

const designWithEndpoint = (way: 'vip' | 'kube-vip' | 'cloud' | 'external') => {
  const design = topology()
    .stacked(3)
    .loadBalancers(way === 'vip' ? 2 : 0);
  if (way === 'vip') design.vip('10.0.0.100');
  if (way === 'kube-vip') design.kubeVip('10.0.0.101');
  if (way === 'cloud') design.cloudLoadBalancer();
  if (way === 'external') design.externalLoadBalancer([], { address: '10.0.0.102' });
  return withAddressesByName(design.build());
};

it('has the new endpoint working before the old one is removed', () => {
  const { titles, steps, plan } = planWithTexts(
    designWithEndpoint('vip'),
    designWithEndpoint('kube-vip'),
  );
  const places = ['Add kube-vip', 'Point api', 'Remove load balancer lb-1'].map((start) =>
    titles.findIndex((title) => title.startsWith(start)),
  );
  expect(places).not.toContain(-1);
  expect(places.toSorted((a, b) => a - b)).toEqual(places);
  expect(steps('add-endpoint')[0]?.run).toMatch(
    /master-1,master-2,master-3 'cp \S+kube-vip\.yaml \S+manifests/,
  );
  expect(plan.steps.some(({ losesApi }) => losesApi)).toBe(false);
});

it('refers to the Terraform files for a cloud load balancer', () => {
  const [step] = planWithTexts(designWithEndpoint('vip'), designWithEndpoint('cloud')).steps(
    'add-endpoint',
  );
  expect(step?.run).toContain('`files-1/cloud/`');
});

it('names no folder for a load balancer without files', () => {
  const design = designWithEndpoint('cloud');
  for (const each of design.endpoints) if (each.kind === 'cloud-lb') each.provider = 'other';
  const [step] = planWithTexts(designWithEndpoint('vip'), design).steps('add-endpoint');
  expect(step?.run).toContain('forward TCP port 6443 to port 6443');
  expect(step?.run).not.toContain('cloud/');
});

it('has a person test a load balancer whose address the design lacks', () => {
  const design = designWithEndpoint('cloud');
  Object.assign(design.endpoints[0]!, { provider: 'other', address: '' });
  const { steps, titles } = planWithTexts(designWithEndpoint('vip'), design);
  const [step] = steps('add-endpoint');
  expect(step?.run).toContain('https://ADDRESS:6443/readyz');
  expect(step?.check).toContain('only the old endpoint');
  expect(step?.undo).not.toContain('terraform');
  expect(titles).toContainEqual(expect.stringContaining('to the address of “cloud”'));
});

it('gives the page about an external load balancer to the network team, and leaves it again', () => {
  const there = planWithTexts(designWithEndpoint('vip'), designWithEndpoint('external'));
  expect(there.steps('add-endpoint')[0]?.run).toContain('`files-1/network-team.md`');
  expect(there.plan.steps.some(({ losesApi }) => losesApi)).toBe(false);
  const back = planWithTexts(designWithEndpoint('external'), designWithEndpoint('vip'));
  expect(back.steps('remove-endpoint')[0]?.run).toContain('Ask the network team to remove');
  expect(back.plan.steps.some(({ losesApi }) => losesApi)).toBe(false);
});

it('tells the network team which master comes or goes', () => {
  const masters = (count: number) =>
    withAddressesByName(topology().stacked(count).externalLoadBalancer().build());
  const [joins] = planWithTexts(masters(3), masters(5)).steps('add-master');
  expect(joins?.run).toMatch(/add `10\.\S+:6443` to the pool of “f5”/);
  const [leaves] = planWithTexts(masters(5), masters(3)).steps('remove-master');
  expect(leaves?.run).toMatch(/remove `10\.\S+:6443` from the pool of “f5”/);
});
