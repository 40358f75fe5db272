import { expect, it } from 'vitest';
import { planWithTexts } from '../../../testing/plans/planned.ts';
import { replayPlan } from '../../../testing/plans/replay-plan.ts';
import { topology, type TopologyBuilder } from '../../../testing/topology-builder.ts';

const baseDesign = (masters = 3): TopologyBuilder => topology().workers(2).stacked(masters);
const ways: Readonly<Record<string, (design: TopologyBuilder) => TopologyBuilder>> = {
  proxies: (design) => design.nodeProxy(),
  'a VIP': (design) => design.loadBalancers(2).vip('10.0.0.100'),
  'an external load balancer': (design) => design.externalLoadBalancer(),
  'the first master': (design) => design,
};

it('tells every proxy about new masters, and about those that go', () => {
  const [three, five] = [3, 5].map((masters) => baseDesign(masters).nodeProxy().build());
  for (const [from, to] of [
    [three!, five!],
    [five!, three!],
  ] as const) {
    const { plan } = planWithTexts(from, to);
    expect(replayPlan(from, plan)).toEqual([]);
    expect(plan.obstacles).toEqual([]);
  }
});

it.each(
  Object.keys(ways)
    .flatMap((from) =>
      Object.keys(ways).flatMap((to) =>
        ['api.example.internal', ''].map((endpoint) => ({ from, to, endpoint })),
      ),
    )
    .filter(({ from, to }) => from !== to && [from, to].includes('proxies')),
)('moves from $from to $to with the endpoint “$endpoint”', ({ from, to, endpoint }) => {
  const [before, after] = [from, to].map((way) =>
    ways[way]!(baseDesign()).cluster({ endpoint }).build(),
  );
  const { plan, titles } = planWithTexts(before!, after!);
  expect(replayPlan(before!, plan)).toEqual([]);
  expect(titles.includes('Start a proxy on each node')).toBe(to === 'proxies');
  expect(titles.includes('Remove the old endpoint, node-proxy')).toBe(from === 'proxies');
});
