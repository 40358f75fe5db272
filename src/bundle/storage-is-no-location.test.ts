import { expect, it } from 'vitest';
import { buildDesignBundle } from './design-bundle.ts';
import { applyOrThrow } from '../design/commands/apply.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { layoutTopology } from '../design/layout/layout-topology.ts';
import { templates } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
import { twoRoomsAndOffice } from '../testing/designs/two-rooms.ts';

const template = (id: string): Topology => templates.find((each) => each.id === id)!.build();

/** The files that reach a host or a diagram, which a storage must not change. */
const configsOf = (design: Topology) =>
  buildDesignBundle(design, 'en')
    .files.filter(({ path }) => !/\.md$|\.svg$|topology\.json$/.test(path))
    .map(({ path, content }) => [
      path,
      String(content).replace(/.*(?:accDescr|design [\da-f]{6}).*/gi, ''),
    ]);
const shapesOf = (design: Topology) => [...layoutTopology(indexTopology(design)).shapes.keys()];

it.each([
  ['zones', twoRoomsAndOffice()],
  ['no location', template('single-master')],
])('gives a storage no label, config or shape in a design with %s', (_, design) => {
  const hosts = design.hosts.slice(0, 1).map(({ id }) => id);
  const named = applyOrThrow(design, { type: 'set-storage', hosts, name: 'netapp' });
  const parent = design.hosts[0]?.failureDomain ?? null;
  const stored = applyOrThrow(named, {
    type: 'move-failure-domain',
    domain: 'storage-netapp',
    parent,
  });
  expect(shapesOf(stored)).toEqual(shapesOf(design));
  expect(configsOf(stored)).toEqual(configsOf(design));
});
