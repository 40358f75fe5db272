import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withDeviceCards } from '../../design/graph/device-cards.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { layoutTopology } from '../../design/layout/layout-topology.ts';
import type { Rect } from '../../design/layout/rect.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import type { Topology } from '../../design/model/topology.ts';
import { ordinaryDesign } from '../../testing/generators/ordinary-design.ts';
import { applyHostRows } from '../../testing/edits/pasted-rows.ts';
import { drawPictureWithBoxes } from './draw-picture.ts';
import { layerLabels, type LayerLabel } from './layer-labels.ts';

const areLevel = (a: Rect, b: Rect): boolean => a.y < b.y + b.height && b.y < a.y + a.height;
/** Omits `detail`, because the canvas names software and cloud above the drawing. */
const wordsOf = ({ name, needs }: Pick<LayerLabel, 'name' | 'needs'>) => [name, needs];

/** Reads the rows from the rectangles, as a person who looks at the canvas does. */
function rowsOnCanvas(design: Topology) {
  const index = withDeviceCards(indexTopology(design));
  const layout = layoutTopology(index);
  const labels = layerLabels(index, layout, 'en', []).filter(({ key }) => key !== 'region');
  const cards = [...layout.shapes.values()].filter(({ id }) => index.hosts.has(id));
  return cards
    .filter((card) => card === cards.find(({ rect }) => areLevel(rect, card.rect)))
    .map((first) => ({
      cards: cards
        .filter(({ rect }) => areLevel(rect, first.rect))
        .map(({ id, hosts = [id] }) => hosts),
      labels: labels.filter(({ rect }) => areLevel(rect, first.rect)).map(wordsOf),
    }));
}

function rowsInPicture(design: Topology) {
  const { table } = drawPictureWithBoxes(indexTopology(design), { language: 'en', theme: 'light' });
  return table.rows.map((row) => ({
    cards: row.cards.map(({ hosts }) => hosts.map(({ id }) => id)),
    labels: [row, ...row.slots].filter(({ name }) => name !== '').map(wordsOf),
  }));
}

it('gives canvas and picture the same rows, stacks and labels', async () => {
  await fc.assert(
    fc.property(ordinaryDesign, (design) => {
      expect(rowsOnCanvas(design)).toEqual(rowsInPicture(design));
    }),
    { numRuns: 200 },
  );
});

it.each([
  ['a witness', 'master+etcd master+etcd etcd', [3]],
  ['a member on a worker', 'master+etcd+worker master+etcd+worker etcd+worker worker', [3, 1]],
  ['a master without a member', 'master+etcd master etcd etcd', [2, 2]],
  ['workloads only on the masters', 'master+etcd+worker master+etcd+worker', [2]],
  ['load balancers in two rows', 'lb master+etcd+lb master+etcd', [1, 2]],
])('draws %s alike in both', (_, roles, counts) => {
  const lines = roles.split(' ').map((role, at) => `node${at},${role}`);
  const design = applyHostRows(blankTopology(), ['name,role', ...lines].join('\n'));
  expect(rowsInPicture(design).map(({ cards }) => cards.length)).toEqual(counts);
  expect(rowsOnCanvas(design)).toEqual(rowsInPicture(design));
});
