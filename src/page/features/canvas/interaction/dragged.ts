import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { type Layout, elementsShownBy } from '../../../../design/layout/layout.ts';
import type { Position } from '../../../../design/layout/rect.ts';
import { type Moved, shapeDropSpot, type DropSpot } from './spot.ts';

/**
 * Finds the drop spots of shapes that are dragged together. `held` is the shape under the pointer.
 * If it moves to another location, the others follow. Otherwise each stays in its own location.
 * @param isOnGrip whether `held` was taken by the grip of its role
 */
export function movedShapes(
  index: TopologyIndex,
  layout: Layout,
  held: string,
  corners: ReadonlyMap<string, Position>,
  pointer: Position,
  isOnGrip = false,
): Moved[] {
  const stacking =
    isOnGrip && corners.size === 1 && memberDroppedOnMaster(index, layout, held, pointer);
  if (stacking) return [{ ...stacking, corner: corners.get(held) ?? pointer }];
  const under = shapeDropSpot(index, layout, held, pointer, new Set(corners.keys()));
  const follows = index.components.has(held)
    ? under.host !== currentSpotOf(index, held).host
    : under.domain !== layout.shapes.get(held)?.parent;
  return [...corners].flatMap(([shape, corner]) =>
    elementsShownBy(layout, [shape]).map((id): Moved => {
      // Keeps the stored location, not the drawn one. In a large design, a host can be in a rack
      // that is drawn without a frame.
      const stays = !follows && (id !== held || !index.components.has(id));
      return {
        id,
        corner,
        spot: stays ? currentSpotOf(index, id) : allowedSpotFor(index, id, under),
      };
    }),
  );
}

/**
 * If `held` is a host with only an etcd member, and is over a master without one, returns that
 * member and the master's spot. Both share one card, so the member cannot be dragged by itself.
 */
function memberDroppedOnMaster(
  index: TopologyIndex,
  layout: Layout,
  held: string,
  pointer: Position,
): Pick<Moved, 'id' | 'spot'> | undefined {
  const [member, other] = index.componentsOnHost.get(held) ?? [];
  if (member?.kind !== 'etcd' || other !== undefined) return undefined;
  const spot = shapeDropSpot(index, layout, member.id, pointer, new Set([held]));
  const there = new Set(index.componentsOnHost.get(spot.host ?? '')?.map(({ kind }) => kind));
  return there.has('control-plane') && !there.has('etcd') ? { id: member.id, spot } : undefined;
}

/** The current location of a shape. */
function currentSpotOf(index: TopologyIndex, id: string): DropSpot {
  const host = index.components.get(id)?.host;
  if (host !== undefined) return { host, domain: index.hosts.get(host)?.failureDomain };
  return { domain: index.hosts.get(id)?.failureDomain ?? index.domains.get(id)?.parent };
}

/**
 * Reduces a drop spot to the containers that element `id` can have: host and domain for a
 * component, none for an endpoint, otherwise the domain.
 */
function allowedSpotFor(index: TopologyIndex, id: string, { host, domain }: DropSpot): DropSpot {
  if (index.endpoints.has(id)) return {};
  return index.components.has(id) ? { host, domain } : { domain };
}
