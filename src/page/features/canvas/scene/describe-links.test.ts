import { expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { translate } from '../../../../locales/text-table.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { texts } from '../texts.ts';
import { describeLinks } from './describe-links.ts';

const t = translate(texts, 'en');

it('describes how masters, load balancers and endpoints are connected', () => {
  const index = indexTopology(topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build());
  expect(describeLinks(index, 'm1', t)).toEqual(['reached from lb-1, lb-2']);
  expect(describeLinks(index, 'lb1', t)).toEqual([
    'forwards to master-1, master-2, master-3',
    'may hold vip',
  ]);
  expect(describeLinks(index, 'vip', t)).toEqual(['held by one of lb-1, lb-2']);
  expect(describeLinks(index, 'e1', t)).toEqual([]);
});

it('uses a count for lists that are too long to hear', () => {
  const index = indexTopology(topology().stacked(7).loadBalancers(1).build());
  expect(describeLinks(index, 'lb1', t)[0]).toMatch(/master-5, 2 more$/);
});
