import { expect, it } from 'vitest';
import { DesignDraft } from '../../design/commands/draft.ts';
import { switchLoadBalancing } from '../../design/commands/layers/front.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { runCommands } from '../../testing/run-commands.ts';
import { topology } from '../../testing/topology-builder.ts';
import { questionOf } from './questions.ts';
import { judge } from '../judge/judge.ts';

const cloudMasters = () => topology().cluster({ environment: 'other' }).stacked(3);

it.each([
  ['kube-vip', cloudMasters().kubeVip('10.0.0.100').build()],
  ['keepalived', cloudMasters().loadBalancers(2).vip('10.0.0.100').build()],
])('%s in another cloud is amber until the user answers', (_, design) => {
  const index = indexTopology(design);
  const { answers } = questionOf(index, judge(index).facts[0]!)!;
  const designs = [design, ...answers.map(({ commands }) => runCommands(design, ...commands))];
  expect(designs.map((each) => judge(indexTopology(each)).colour)).toEqual([
    'amber',
    'green',
    'red',
  ]);
});

it('asks nothing about the provider’s load balancer', () => {
  expect(judge(indexTopology(cloudMasters().cloudLoadBalancer('other').build())).facts).toEqual([]);
});

it('asks in which zones the load balancer of another cloud runs', () => {
  const index = indexTopology(
    topology().cluster({ environment: 'other' }).zones(3).stacked(3).build(),
  );
  const draft = new DesignDraft(index);
  switchLoadBalancing(draft, 'cloud');
  const { answers } = questionOf(draft.index, judge(draft.index).facts[0]!)!;
  const designs = answers.map(({ commands }) => runCommands(draft.index.topology, ...commands));
  expect(designs.map((each) => judge(indexTopology(each)).colour)).toEqual([
    'green',
    'red',
    'red',
    'red',
  ]);
  expect(judge(indexTopology(designs[1]!)).ids).toEqual(['zone-a']);
});
