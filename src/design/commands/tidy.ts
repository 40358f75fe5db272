import { indexTopology, type TopologyIndex } from '../graph/topology-index.ts';
import { countCrossings } from '../layout/crossings.ts';
import { toRelative } from '../layout/hit.ts';
import { layoutTopology, type Layout } from '../layout/layout-topology.ts';
import type { LinkGraphNode } from '../layout/link-graph.ts';
import { boundsOf, type Position } from '../layout/rect.ts';
import { localizedTexts, message, type Localized } from '../model/message.ts';
import type { Placement } from '../model/topology.ts';
import { applyCommand } from './apply.ts';
import { isPartToArrange, placedShapes } from './placed-shapes.ts';
import type { Command } from './command.ts';
import { lockedIds } from './locks.ts';
import { copyPart } from './parts/copy-part.ts';
import { pinSiblings, type Container } from './pin.ts';

const texts = localizedTexts({
  all: 'Tidy the layout',
  some: 'Tidy the selection',
  links: 'Arrange by links',
});

/** Shapes of one container, to be arranged together. */
export interface TidyScope {
  readonly container: Container;
  /** None of them locked. */
  readonly ids: readonly string[];
  /** The whole design instead of a selection. */
  readonly whole: boolean;
}

/** Returns what to arrange: the selected shapes by container, or otherwise the whole design. */
export function scopesOf(
  index: TopologyIndex,
  layout: Layout,
  selection: readonly string[],
): readonly TidyScope[] {
  const locked = new Set(lockedIds(index.topology));
  const free = (ids: readonly string[]): string[] => ids.filter((id) => !locked.has(id));
  const childrenOf = (container: Container): string[] =>
    Array.from(layout.shapes.values()).flatMap(({ id, kind, parent }) =>
      kind !== 'component' && parent === container ? [id] : [],
    );
  if (!isPartToArrange(index, selection)) {
    return [{ container: undefined, ids: free(childrenOf(undefined)), whole: true }];
  }
  const shapes = placedShapes(index, layout, selection);
  const [first] = shapes;
  const groups = new Map<Container, string[]>();
  if (first !== undefined && shapes.length === 1) groups.set(first.id, childrenOf(first.id));
  else for (const { id, parent } of shapes) groups.set(parent, [...(groups.get(parent) ?? []), id]);
  return Array.from(groups, ([container, ids]) => ({ container, ids: free(ids), whole: false }));
}

/**
 * Returns the edit that puts shapes in rows like the automatic layout. The upper left corner of the
 * shapes stays where it is.
 */
export function planTidy(
  index: TopologyIndex,
  layout: Layout,
  scopes: readonly TidyScope[],
  label: Localized = scopes.some(({ whole }) => whole) ? texts.all : texts.some,
): Command {
  const placements = scopes.map((scope) =>
    scope.whole ? clearedPlacements(index) : arranged(index, layout, scope, new Map()),
  );
  return placing(placements, label);
}

/**
 * Returns the edit with the fewest crossing links: the positions in `found`, or the rows of
 * {@link planTidy} if they are no worse.
 */
export function planByLinks(
  index: TopologyIndex,
  layout: Layout,
  scopes: readonly TidyScope[],
  found: readonly (readonly LinkGraphNode[])[],
): Command {
  const byLinks = placingByLinks(index, layout, scopes, found);
  const tidy = planTidy(index, layout, scopes, texts.links);
  return crossingsAfter(index, byLinks) < crossingsAfter(index, tidy) ? byLinks : tidy;
}

/**
 * Returns the edit that puts linked shapes at the positions in `found`, and others in rows below.
 */
export function placingByLinks(
  index: TopologyIndex,
  layout: Layout,
  scopes: readonly TidyScope[],
  found: readonly (readonly LinkGraphNode[])[],
): Command {
  const placements = scopes.map((scope, at) => {
    const places = new Map((found[at] ?? []).map(({ id, x = 0, y = 0 }) => [id, { x, y }]));
    const linked = arranged(index, layout, scope, places);
    return scope.whole ? { ...clearedPlacements(index), ...linked } : linked;
  });
  return placing(placements, texts.links);
}

function crossingsAfter({ topology }: TopologyIndex, command: Command): number {
  const result = applyCommand(topology, command);
  if (!result.ok) return Infinity;
  const index = indexTopology(result.topology);
  return countCrossings(index, layoutTopology(index));
}

type Placements = Readonly<Record<string, Placement | null>>;

function placing(placements: readonly Placements[], text: Localized): Command {
  return {
    type: 'batch',
    label: message(text),
    commands: [{ type: 'set-layout', placements: Object.assign({}, ...placements) as Placements }],
  };
}

/** Removes all placements except locked ones, so that the automatic layout places the shapes. */
function clearedPlacements({ topology }: TopologyIndex): Record<string, null> {
  const free = Object.entries(topology.layout).filter(([, { locked }]) => locked !== true);
  return Object.fromEntries(free.map(([id]) => [id, null]));
}

/**
 * Returns placements for the shapes of a scope and their contents. They are laid out on their own,
 * and some already have positions in `places`. Their common upper left corner and all other shapes
 * stay in place.
 */
function arranged(
  index: TopologyIndex,
  layout: Layout,
  { container, ids }: TidyScope,
  places: ReadonlyMap<string, Position>,
): Record<string, Placement | null> {
  const locked = new Set(lockedIds(index.topology));
  const part = copyPart(index, layout, ids).topology;
  const inside = [...part.failureDomains, ...part.hosts].filter(({ id }) => !ids.includes(id));
  const stored = Object.entries(index.topology.layout);
  const alone = layoutTopology(
    indexTopology({
      ...part,
      layout: Object.fromEntries([
        ...stored.filter(([id]) => locked.has(id) && inside.some((each) => each.id === id)),
        ...ids.flatMap((id) => {
          const place = places.get(id);
          return place === undefined ? [] : [[id, { ...place }] as const];
        }),
      ]),
    }),
  );
  const before = boundsOf(ids.flatMap((id) => layout.shapes.get(id)?.rect ?? []));
  const after = boundsOf(ids.flatMap((id) => alone.shapes.get(id)?.rect ?? []));
  const corner = toRelative(layout, container, before);
  const placements: Record<string, Placement | null> = {
    ...pinSiblings(index, layout, [container], new Set(ids)),
  };
  for (const { id } of inside) {
    if (Object.hasOwn(index.topology.layout, id) && !locked.has(id)) placements[id] = null;
  }
  for (const id of ids) {
    const rect = alone.shapes.get(id)?.rect;
    if (rect === undefined) continue;
    placements[id] = {
      x: Math.round(corner.x + rect.x - after.x),
      y: Math.round(corner.y + rect.y - after.y),
    };
  }
  return placements;
}
