import { expect, it } from 'vitest';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { isSameDesign } from './same-design.ts';

/** Three masters with the same ids in every design. Without a number, a host has no address. */
const design = (name: string, ...numbers: readonly number[]): Topology =>
  topology(name)
    .stacked(3)
    .with(({ hosts }) =>
      hosts.forEach((host, at) => (host.addresses = numbers[at] ? [`10.9.0.${numbers[at]}`] : [])),
    )
    .build();

it.each<[string, Topology, Topology, boolean]>([
  ['unnamed drawings', design('untitled'), design('untitled'), false],
  ['unnamed imports without addresses', design('cluster'), design('cluster'), false],
  [
    'an unnamed drawing and an unnamed list',
    design('untitled'),
    design('untitled', 1, 2, 3),
    false,
  ],
  [
    'unnamed designs with one address in common',
    design('untitled', 1, 2, 3),
    design('untitled', 1, 5, 6),
    false,
  ],
  [
    'an unnamed design and its edited copy',
    design('untitled', 1, 2, 3),
    design('untitled', 1, 2, 6),
    true,
  ],
  ['a named drawing and its copy with addresses', design('prod'), design('prod', 1, 2, 3), true],
  ['two clusters with one name', design('prod', 1, 2, 3), design('prod', 4, 5, 6), false],
  ['a design and its renamed copy', design('prod', 1, 2, 3), design('test', 1, 2, 3), false],
])('compares %s', (_what, a, b, isSame) => {
  expect([isSameDesign(a, b), isSameDesign(b, a)]).toEqual([isSame, isSame]);
});

it('does not take two uses of a template for one design', () => {
  expect(templates.filter((each) => isSameDesign(each.build(), each.build()))).toEqual([]);
});
