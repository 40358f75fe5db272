import { expect, it } from 'vitest';
import { designFromPastedHosts } from '../../../../testing/edits/pasted-rows.ts';
import { judge } from '../../../../verdict/judge/judge.ts';
import { indexTopology } from '../../../graph/topology-index.ts';
import { publishableDesign } from '../../../model/secrets/publishable-design.ts';
import { topologySchema } from '../../../model/topology.ts';
import { withPrivateCells } from './unused-cells.ts';

const rows = [1, 2, 3].map((n) => `cp${n},10.0.0.${n},master+etcd,r${n}\n`).join('');
const green = designFromPastedHosts(
  `name,ip,role,rack\n${rows}wk1,10.0.0.4,worker,r1\napi,10.0.0.9,kube-vip,`,
);

it.each([
  ['amber', 'column', ['root/Winter24!', 'root/Winter24!', 'Winter25']],
  ['green', 'column', ['Winter23', 'Winter24', 'Winter25']],
  ['amber', 'column', ['prod', 'test', '…']],
  ['amber', 'in-service', ['', '', 'Winter24']],
  ['green', 'in-service', ['', '', '', 'Winter24']],
  ['green', 'merged-cells', ['Winter24']],
  ['green', 'name-part', ['Winter24']],
])('stays %s and publishes no cell of the question %s: %j', (colour, fact, cells) => {
  const stored = cells.flatMap((cell, at) =>
    cell ? { fact, element: green.hosts[at]!.id, column: 'Login', cell } : [],
  );
  const migrated = withPrivateCells({ ...green, checks: { ...green.checks, unknown: stored } });
  const design = topologySchema.parse(migrated);
  expect(JSON.stringify(publishableDesign(design).checks)).not.toMatch(/Winter|test/);
  expect(judge(indexTopology(design)).colour).toBe(colour);
});

it('names a comment by its line', () => {
  const leftOut = [{ kind: 'comment', place: 'hosts:4', about: 'Winter24' }];
  expect(withPrivateCells({ checks: { leftOut } })).toEqual({
    checks: {
      leftOut: [
        { kind: 'guessed-line', place: 'hosts:4', about: '4', possiblePassword: 'Winter24' },
      ],
    },
  });
});

it.each([
  green,
  { checks: 1 },
  { checks: { unknown: [null, { fact: 'column', cell: 3 }], leftOut: 'x' } },
  { checks: { unknown: [{ fact: 'column', column: '(shape) Dell', cell: 'Dell' }] } },
])('leaves any other document as it is', (document) => {
  expect(withPrivateCells(document)).toBe(document);
});
