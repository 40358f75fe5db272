import { expect, it } from 'vitest';
import { layerChanges } from '../../../design/commands/offers/layer-changes.ts';
import { applyCommand } from '../../../design/commands/apply.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { stackedThreeZones } from '../../../design/model/templates/stacked-3-zones.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { selectionAfter } from './selection-after.ts';

const before = stackedThreeZones.build();
const masters = ({ components }: Topology): string[] =>
  components.flatMap(({ id, kind }) => (kind === 'control-plane' ? [id] : []));

function grown(): Topology {
  const [more] = layerChanges(indexTopology(before), masters(before), 'more-masters');
  if (more === undefined) throw new Error('The design cannot grow.');
  const result = applyCommand(before, more.command);
  if (!result.ok) throw new Error('The change was rejected.');
  return result.topology;
}

it('selects the whole layer after it has grown', () => {
  const after = grown();
  expect(masters(after)).toHaveLength(5);
  expect(selectionAfter(before, after, masters(before))).toEqual(masters(after));
});

it('keeps a single element selected', () => {
  const [master = ''] = masters(before);
  const host = before.components.find(({ id }) => id === master)?.host ?? '';
  expect(selectionAfter(before, grown(), [host, master])).toEqual([host, master]);
});
