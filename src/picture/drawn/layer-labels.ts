import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { isFreeHost } from '../../design/layout/grid.ts';
import { type LayerKey, layerKeyOf, layerOrder } from '../../design/layout/layers.ts';
import {
  type Layout,
  onlyRegion,
  soleComponent,
  shapeShowing,
} from '../../design/layout/layout.ts';
import { hostHeaderHeight } from '../../design/layout/metrics.ts';
import type { Rect } from '../../design/layout/rect.ts';
import { inLanguage, type Language } from '../../design/model/message.ts';
import { layerWords } from './layers.ts';
import { pictureName } from './names.ts';
import { scopeOf } from './scope.ts';
import { clientWords, hasUndrawnProxies } from '../words.ts';
import type { PlayedScene } from '../../verdict/analysis/scenario/played-scene.ts';
import type { RowColour } from './table.ts';

/** What the margin of the canvas says beside a row. */
export interface LayerLabel {
  readonly key: LayerKey | 'clients' | 'region';
  readonly name: string;
  /** For example `needs 2 of 3`. Can be empty. */
  readonly needs: string;
  /** The two numbers in `needs`, for a layer. */
  readonly needed?: number;
  readonly count?: number;
  readonly usesOne?: boolean;
  readonly lacks?: RowColour;
  /** The cluster or region that the label stands for. */
  readonly element: string | undefined;
  /** The elements of the layer. */
  readonly members: readonly string[];
  /** Where an arrow from the label ends: the left edge of the endpoint. */
  readonly arrow?: number;
  readonly rect: Rect;
}

export const labelWidth = 126;
export const labelHeight = 34;
/** Between the margin and the design. */
const gap = 14;

/** Where the margin of a drawing begins. */
export function marginOf(bounds: Rect): number {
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
  const x = marginOf(layout.bounds);
  const labels = [
    ...layersOf(index, layout, language, failed, scene),
    ...clientsOf(index, layout, language),
    ...regionOf(index, layout),
  ].toSorted((a, b) => a.middle - b.middle);
  let free = -Infinity;
  return labels.map(({ middle, ...label }): LayerLabel => {
    const y = Math.max(free, Math.round(middle - labelHeight / 2));
    free = y + labelHeight;
    return { ...label, rect: { x, y, width: labelWidth, height: labelHeight } };
  });
}

/** A label that knows only which row it is beside. */
type Unplaced = Omit<LayerLabel, 'rect'> & { readonly middle: number };

function layersOf(
  index: TopologyIndex,
  layout: Layout,
  language: Language,
  failed: readonly string[],
  scene?: PlayedScene,
): readonly Unplaced[] {
  const scope = scopeOf(index, { language, failed, scene });
  const rows = rowsOf(index, layout);
  return layerOrder(index).flatMap((key): Unplaced[] => {
    const { middle, members } = rows.get(key) ?? {};
    if (middle === undefined || members === undefined) return [];
    const cluster = key.startsWith('etcd:') ? key.slice(5) : '';
    const element = index.clusters.has(cluster) ? cluster : undefined;
    return [{ key, ...layerWords(index, scope, key, language), element, members, middle }];
  });
}

/** Beside the endpoint, where clients enter. */
function clientsOf(index: TopologyIndex, layout: Layout, language: Language): Unplaced[] {
  const { topology } = index;
  const rects = topology.endpoints.flatMap(({ id }) => layout.shapes.get(id)?.rect ?? []);
  const [first] = rects.toSorted((a, b) => a.y - b.y || a.x - b.x);
  if (first === undefined) return [];
  const [name, needs] = clientWords(topology.endpoints, hasUndrawnProxies(index));
  return [
    {
      key: 'clients',
      name: inLanguage(name, language),
      needs: inLanguage(needs, language),
      element: undefined,
      members: topology.endpoints.map(({ id }) => id),
      middle: first.y + first.height / 2,
      arrow: first.x,
    },
  ];
}

function regionOf(index: TopologyIndex, layout: Layout): Unplaced[] {
  const region = onlyRegion(index);
  const rect = region && layout.shapes.get(region.id)?.rect;
  if (region === undefined || rect === undefined) return [];
  const middle = rect.y + labelHeight / 2;
  const { id } = region;
  return [
    { key: 'region', name: pictureName(region), needs: '', element: id, members: [id], middle },
  ];
}

interface Row {
  /** The middle of the uppermost card, or part of a card. */
  readonly middle: number;
  /** Whether that card is in its slot. Moved cards count only if the row has no other. */
  readonly isInSlot: boolean;
  readonly members: string[];
}

function rowsOf(index: TopologyIndex, layout: Layout): ReadonlyMap<LayerKey, Row> {
  const rows = new Map<LayerKey, Row>();
  const add = (key: LayerKey, id: string, { y, height }: Rect): void => {
    const row = rows.get(key);
    const members = row?.members ?? [];
    members.push(id);
    const middle = y + height / 2;
    const host = index.hosts.get(index.components.get(id)?.host ?? id);
    const isInSlot = host === undefined || !isFreeHost(index, host);
    if (row === undefined || (isInSlot === row.isInSlot ? middle < row.middle : isInSlot)) {
      rows.set(key, { middle, isInSlot, members });
    }
  };
  for (const component of index.topology.components) {
    const card = shapeShowing(layout, component.host)?.rect;
    const rect = shapeShowing(layout, component.id)?.rect;
    if (card === undefined || rect === undefined) continue;
    // Masters have their label beside the name of the host.
    const head = component.kind === 'control-plane' ? { ...card, height: hostHeaderHeight } : rect;
    add(
      layerKeyOf(index, component),
      component.id,
      soleComponent(index, component.host) === undefined ? head : card,
    );
  }
  for (const { id } of index.topology.hosts) {
    const card = shapeShowing(layout, id)?.rect;
    if (card !== undefined && !index.componentsOnHost.has(id)) add('empty', id, card);
  }
  return rows;
}
