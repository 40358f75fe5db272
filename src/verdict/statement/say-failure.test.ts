import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { explainScenario } from '../analysis/scenario/explain-scenario.ts';
import { summariseFailure } from './say-failure.ts';

function resultOfLosing(design: TopologyBuilder, id: string) {
  const [index, scenario] = [indexTopology(design.vip('10.0.0.100').build()), { failed: [id] }];
  const { colour, result, effect } = summariseFailure(index, {
    scenario,
    report: explainScenario(index, scenario),
  })!;
  return [colour, ...[result, effect].map((each) => each && renderMessage(each, 'en'))].join(' | ');
}

it('is amber, and names the link, if some requests fail', () => {
  expect(
    resultOfLosing(topology().stacked(3).loadBalancers(2, { healthCheck: 'tcp' }), 'e2'),
  ).toMatchInlineSnapshot(
    `"amber | 33% of API requests fail | lb-1 still sends requests to master-2."`,
  );
});

it('is red only if the API stops with every answer to the open questions', () => {
  const design = () => topology().stacked(3).loadBalancers(1);
  expect(resultOfLosing(design(), 'host-lb1')).toMatch(/^red \| The API goes down \|/);
  const open = design().with(({ checks }) => void (checks.unknown = [{ fact: 'load-balancers' }]));
  expect(resultOfLosing(open, 'host-lb1')).toMatch(/^amber \| The API goes down, unless /);
});
