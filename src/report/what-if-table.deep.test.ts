import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { topology } from '../testing/topology-builder.ts';
import { printMarkdown } from './blocks/print-markdown.ts';
import { whatIfTable } from './what-if-table.ts';

it.each([
  [['a', 'b', 'b'], 'b'],
  [['a', 'a', 'a'], 'a'],
])('has a row for the worst hypervisor, with masters on %j', (used, worst) => {
  const builder = topology().domain('hypervisor', 'a').domain('hypervisor', 'b');
  const design = builder.stacked(3, { in: used }).kubeVip('10.0.0.100').build();
  expect(printMarkdown(whatIfTable(indexTopology(design)), 'en')).toContain(
    `| One hypervisor (${worst}) | Not until repaired: the API goes down |`,
  );
});
