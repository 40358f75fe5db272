import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { isManuallyPlacedHost } from '../../design/layout/grid.ts';
import { layerRowsOf, type LayerRow } from '../../design/layout/layer-rows.ts';
import { type LayerKey, layerKeyOf } from '../../design/layout/layers.ts';
import {
  type Layout,
  onlyRegion,
  soleComponent,
  visibleShapeOf,
} from '../../design/layout/layout.ts';
import { hostHeaderHeight } from '../../design/layout/metrics.ts';
import { rectsOverlap, type Rect } from '../../design/layout/rect.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import type { Host } from '../../design/model/topology.ts';
import { inLanguage, type Language } from '../../design/model/message.ts';
import { rowLabelTexts } from './layers.ts';
import { pictureName } from './names.ts';
import { pictureScopeOf } from './scope.ts';
import { clientsLabelLines, hasUndrawnProxies } from '../words.ts';
import type { PlayedScene } from '../../verdict/analysis/scenario/played-scene.ts';
import type { RowColour } from './table.ts';

/** A label in the left margin of the canvas, next to a row. */
export interface LayerLabel {
  readonly key: LayerKey | 'clients' | 'region';
  readonly name: string;
  /** For example `needs 2 of 3`. Can be empty. */
  readonly needs: string;
  /** For example `reach the API via KubePrism`. It is drawn below `rect`. */
  readonly detail?: string;
  /** The two numbers in `needs`, for a layer. */
  readonly needed?: number;
  readonly count?: number;
  readonly usesOne?: boolean;
  readonly lacks?: RowColour;
  /** Id of the etcd cluster or region that the label represents. */
  readonly element: string | undefined;
  /** The elements of the layer. */
  readonly members: readonly string[];
  /** Where an arrow from the label ends: the left edge of the endpoint. */
  readonly arrow?: number;
  readonly rect: Rect;
}

export const labelWidth = 126;
export const labelHeight = 34;
/**
 * The number of lines to reserve for `detail`. A long one needs two while the view is zoomed out.
 */
export const detailLineCount = (detail = ''): number => Math.min(2, Math.ceil(detail.length / 14));
/** The height to reserve below a label, indexed by `detailLineCount`. */
const detailHeights = [0, 28, 44];
/** The gap between the margin labels and the design. */
const gap = 14;

/** The x of the labels left of a drawing with these bounds. */
export function marginLabelX(bounds: Rect): number {
  return bounds.x - labelWidth - gap;
}

/** Returns the labels left of the design, from the top. Labels of crowded rows move down. */
export function layerLabels(
  index: TopologyIndex,
  layout: Layout,
  language: Language,
  failed: readonly string[],
  scene?: PlayedScene,
): readonly LayerLabel[] {
  const x = marginLabelX(layout.bounds);
  const labels = [
    ...rowLabels(index, layout, language, failed, scene),
    ...clientLabels(index, layout, language),
    ...regionLabels(index, layout),
  ].toSorted((a, b) => a.middle - b.middle);
  let free = -Infinity;
  return labels.map(({ middle, ...label }): LayerLabel => {
    const y = Math.max(free, Math.round(middle - labelHeight / 2));
    free = y + labelHeight + detailHeights[detailLineCount(label.detail)]!;
    return { ...label, rect: { x, y, width: labelWidth, height: labelHeight } };
  });
}

/** A label without a rectangle yet. `middle` is the y on which it should be centred. */
type Unplaced = Omit<LayerLabel, 'rect'> & { readonly middle: number };

function rowLabels(
  index: TopologyIndex,
  layout: Layout,
  language: Language,
  failed: readonly string[],
  scene?: PlayedScene,
): readonly Unplaced[] {
  const scope = pictureScopeOf(index, { language, failed, scene });
  const components = groupBy(index.topology.components, (each) => layerKeyOf(index, each));
  return layerRowsOf(index).flatMap((row) =>
    row.labels.flatMap((label): Unplaced[] => {
      const key = label.layer;
      const middle = middleOfLabel(index, layout, row, key);
      if (middle === undefined) return [];
      const members = (components.get(key) ?? row.hosts).map(({ id }) => id);
      const cluster = key.startsWith('etcd:') && !label.isRepeated ? key.slice(5) : '';
      const element = index.clusters.has(cluster) ? cluster : undefined;
      const words = rowLabelTexts(index, scope, label, language);
      // Unlike a picture, the canvas names software and cloud above the drawing.
      const detail = key === 'worker' ? words.detail : '';
      return [{ key, ...words, detail, element, members, middle }];
    }),
  );
}

/** The “Clients” label, level with the topmost endpoint. */
function clientLabels(index: TopologyIndex, layout: Layout, language: Language): Unplaced[] {
  const { topology } = index;
  const rects = topology.endpoints.flatMap(({ id }) => layout.shapes.get(id)?.rect ?? []);
  const [first] = rects.toSorted((a, b) => a.y - b.y || a.x - b.x);
  if (first === undefined) return [];
  const middle = first.y + first.height / 2;
  const way = { x: layout.bounds.x, y: middle, width: first.x - layout.bounds.x, height: 1 };
  // Draw the arrow only if the user has not moved a shape into its path.
  const isFree = ![...layout.shapes.values()].some(({ rect }) => rectsOverlap(rect, way));
  const [name, needs] = clientsLabelLines(topology.endpoints, hasUndrawnProxies(index));
  return [
    {
      key: 'clients',
      name: inLanguage(name, language),
      needs: inLanguage(needs, language),
      element: undefined,
      members: topology.endpoints.map(({ id }) => id),
      middle,
      ...(isFree && { arrow: first.x }),
    },
  ];
}

function regionLabels(index: TopologyIndex, layout: Layout): Unplaced[] {
  const region = onlyRegion(index);
  const rect = region && layout.shapes.get(region.id)?.rect;
  if (region === undefined || rect === undefined) return [];
  const middle = rect.y + rect.height;
  const { id } = region;
  return [
    { key: 'region', name: pictureName(region), needs: '', element: id, members: [id], middle },
  ];
}

/**
 * The y for the label of `layer`: the centre of the topmost card in `row`, or component in a card,
 * that shows it. Cards that the user moved count only if the row has no others.
 */
function middleOfLabel(
  index: TopologyIndex,
  layout: Layout,
  row: LayerRow,
  layer: LayerKey,
): number | undefined {
  const labelYInCard = ({ id }: Host): number | [] => {
    const part = index.componentsOnHost.get(id)?.find((each) => layerKeyOf(index, each) === layer);
    const card = visibleShapeOf(layout, id)?.rect;
    if (card === undefined || (part === undefined && layer !== 'empty')) return [];
    if (part === undefined || part === soleComponent(index, id)) return card.y + card.height / 2;
    // Align the row's main label with the host name at the top of the card.
    if (layer === row.layer) return card.y + hostHeaderHeight / 2;
    const { y, height } = layout.shapes.get(part.id)?.rect ?? card;
    return y + height / 2;
  };
  const inSlots = row.hosts
    .filter((host) => !isManuallyPlacedHost(index, host))
    .flatMap(labelYInCard);
  const middles = inSlots.length > 0 ? inSlots : row.hosts.flatMap(labelYInCard);
  return middles.length === 0 ? undefined : middles.reduce((a, b) => Math.min(a, b));
}
