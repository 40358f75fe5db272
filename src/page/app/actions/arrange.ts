import {
  AlignCenterHorizontal,
  AlignCenterVertical,
  AlignEndHorizontal,
  AlignEndVertical,
  AlignHorizontalDistributeCenter,
  AlignStartHorizontal,
  AlignStartVertical,
  AlignVerticalDistributeCenter,
  Grid2x2,
  Lock,
  Magnet,
  Move,
  Split,
  Ungroup,
  Workflow,
  type LucideIcon,
} from 'lucide-react';
import type { Command } from '../../../design/commands/command.ts';
import { currentPlaces } from '../../../design/commands/current-places.ts';
import { lockedIds } from '../../../design/commands/locks.ts';
import { isLocked, isPartToArrange } from '../../../design/commands/placed-shapes.ts';
import { planSpread, selectedHosts, zonesOf } from '../../../design/commands/spread-hosts.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Alignment, Axis } from '../../../design/layout/align.ts';
import { isPlacedFreely } from '../../../design/layout/card-width.ts';
import { layoutTopology, type Layout } from '../../../design/layout/layout-topology.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import type { ActionRow, ActionRows } from '../../platform/react/actions.tsx';
import { topologyIndex, type Workspace } from '../../platform/react/workspace.tsx';
import { existingIds } from '../../store/membership.ts';
import { needsEditing, need } from './action-helpers.ts';
import { runTask } from './long-task.ts';

const texts = {
  what: { all: { en: 'the layout' }, some: { en: 'the selection' } },
  turn: { on: { en: 'on', as: 'turn' }, off: { en: 'off' } },
  tidyAlready: { en: 'The layout is already tidy.' },
  noLinks: { en: 'No links yet. Draw one from the dot at the edge of a component.' },
  arranging: { en: 'Arranging by links…' },
  linksFailed: { en: 'Arranging by links failed ({reason}). “Tidy the layout” still works.' },
  two: { en: 'Select at least two unlocked failure domains, hosts or endpoints.' },
  three: { en: 'Select at least three unlocked failure domains, hosts or endpoints.' },
  one: { en: 'Select a failure domain, host or endpoint first.' },
  shapes: { en: 'Add something first.' },
  hosts: { en: 'Add hosts first.' },
  even: { en: 'The hosts are already spread evenly.' },
  notEmpty: { en: 'Select a failure domain that is not empty first.' },
  freely: { en: 'Place freely' },
  table: { en: 'Place zones in columns' },
  ungrouped: { en: 'Ungroup {count} {count|failure domain|failure domains}' },
} satisfies Record<string, Localized | Record<string, Localized>>;

export const arrangeActions = {
  // Arranges the selected shapes in rows, or all shapes that are not locked.
  'tidy-layout': {
    icon: Grid2x2,
    labelData: (workspace) => ({
      what: texts.what[hasPartToArrange(workspace) ? 'some' : 'all'],
    }),
    needs: [
      needsEditing,
      need(
        (workspace) => hasPartToArrange(workspace) || hasMovablePlacements(workspace),
        texts.tidyAlready,
      ),
    ],
    run: async (workspace) => {
      const { tidyDesign } = await import('../arrange-design.ts');
      tidyDesign(workspace);
    },
  },
  // Lets the user place shapes anywhere. Otherwise, zones are columns and layers are rows.
  'place-freely': {
    icon: Move,
    isChecked: ({ document }) => isPlacedFreely(document.getState().topology),
    needs: [needsEditing, need(hasShapes, texts.shapes)],
    run: placeFreely,
  },
  // Arranges the selected shapes, or the whole design, so that fewer links cross.
  'arrange-by-links': {
    icon: Workflow,
    needs: [needsEditing, need(hasLinks, texts.noLinks)],
    run: arrangeByLinks,
  },
  'align-left': align('left', AlignStartVertical),
  'align-centre': align('centre', AlignCenterVertical),
  'align-right': align('right', AlignEndVertical),
  'align-top': align('top', AlignStartHorizontal),
  'align-middle': align('middle', AlignCenterHorizontal),
  'align-bottom': align('bottom', AlignEndHorizontal),
  'distribute-horizontal': distribute('horizontal', AlignHorizontalDistributeCenter),
  'distribute-vertical': distribute('vertical', AlignVerticalDistributeCenter),
  'toggle-lock': {
    icon: Lock,
    shortcuts: ['L'],
    needs: [needsEditing, need((workspace) => selectedShapes(workspace).length > 0, texts.one)],
    isChecked: (workspace) => {
      const index = topologyIndex(workspace.document.getState().topology);
      const ids = selectedShapes(workspace);
      return ids.length > 0 && ids.every((id) => isLocked(index, id));
    },
    run: (workspace) =>
      apply(workspace, (plans, index, layout, ids) => plans.planLock(index, layout, ids)),
  },
  // Removes the selected containers, keeps their contents and selects them.
  ungroup: {
    icon: Ungroup,
    needs: [needsEditing, need((workspace) => insideOf(workspace).length > 0, texts.notEmpty)],
    run: ungroup,
  },
  // Spreads the selected hosts, or all of them. Without zones, adds some.
  'spread-over-zones': {
    icon: Split,
    needs: [needsEditing, need(hasHosts, texts.hosts)],
    run: async (workspace) => {
      const plan = (index: TopologyIndex, ids: readonly string[]): Command | undefined =>
        planSpread(index, selectedHosts(index, ids).length > 0 ? ids : index.hosts.keys());
      const index = topologyIndex(workspace.document.getState().topology);
      if (zonesOf(index).length < 2) {
        const { changeTopology } = await import('../change-topology.ts');
        changeTopology(workspace, 'spread');
      } else if (plan(index, selected(workspace)) === undefined) {
        workspace.session.getState().notify('info', message(texts.even));
      } else await apply(workspace, (_plans, at, _layout, ids) => plan(at, ids));
    },
  },
  // Turns snapping of dragged shapes to the grid and to other shapes on or off.
  'toggle-snapping': {
    icon: Magnet,
    isChecked: ({ preferences }) => preferences.getState().snapping,
    labelData: ({ preferences }) => ({
      to: texts.turn[preferences.getState().snapping ? 'off' : 'on'],
    }),
    run: ({ preferences }) => {
      const { snapping, set } = preferences.getState();
      set({ snapping: !snapping });
    },
  },
} satisfies ActionRows;

/** Loaded when first used. */
type Plans = typeof import('../../../design/commands/arrange-shapes.ts');

type Plan = (
  plans: Plans,
  index: TopologyIndex,
  layout: Layout,
  selection: readonly string[],
) => Command | undefined;

async function apply(workspace: Workspace, plan: Plan): Promise<void> {
  // Read the selection before loading, because it may change in the meantime.
  const ids = selected(workspace);
  const plans = await import('../../../design/commands/arrange-shapes.ts');
  const { topology, dispatch } = workspace.document.getState();
  const index = topologyIndex(topology);
  const command = plan(plans, index, layoutTopology(index), ids);
  if (command === undefined) return;
  const result = dispatch(command);
  if (!result.ok) workspace.session.getState().notify('warning', result.reason);
}

function align(to: Alignment, icon: LucideIcon): ActionRow {
  return {
    icon,
    needs: [needsEditing, need((workspace) => movableCount(workspace) >= 2, texts.two)],
    run: (workspace) =>
      apply(workspace, (plans, index, layout, ids) => plans.planAlign(index, layout, ids, to)),
  };
}

function distribute(axis: Axis, icon: LucideIcon): ActionRow {
  return {
    icon,
    needs: [needsEditing, need((workspace) => movableCount(workspace) >= 3, texts.three)],
    run: (workspace) =>
      apply(workspace, (plans, index, layout, ids) =>
        plans.planDistribute(index, layout, ids, axis),
      ),
  };
}

function selected({ document, session }: Workspace): readonly string[] {
  return existingIds(document.getState().topology, session.getState().selection);
}

/** The selected elements that have a position. */
function selectedShapes(workspace: Workspace): readonly string[] {
  const { hosts, domains, endpoints } = topologyIndex(workspace.document.getState().topology);
  return selected(workspace).filter((id) => hosts.has(id) || domains.has(id) || endpoints.has(id));
}

/** Number of selected shapes that can be moved. Must be fast: it runs after every change. */
function movableCount(workspace: Workspace): number {
  const index = topologyIndex(workspace.document.getState().topology);
  return selectedShapes(workspace).filter((id) => !isLocked(index, id)).length;
}

function hasShapes({ document }: Workspace): boolean {
  const { failureDomains, hosts, endpoints } = document.getState().topology;
  return failureDomains.length + hosts.length + endpoints.length > 0;
}

function placeFreely({ document, session }: Workspace): void {
  const { topology, dispatch } = document.getState();
  const isFree = isPlacedFreely(topology);
  const placements = isFree
    ? Object.fromEntries(Object.keys(topology.layout).map((id) => [id, null]))
    : currentPlaces(topology);
  const label = message(isFree ? texts.table : texts.freely);
  session.getState().set({ isLayoutAnimated: true });
  const commands = [{ type: 'set-layout', placements }] as const;
  const result = dispatch({ type: 'batch', label, commands });
  if (!result.ok) session.getState().notify('warning', result.reason);
  else if (isFree) session.getState().requestView('fit');
}

function hasHosts({ document }: Workspace): boolean {
  return document.getState().topology.hosts.length > 0;
}

function hasPartToArrange({ document, session }: Workspace): boolean {
  const index = topologyIndex(document.getState().topology);
  return isPartToArrange(index, session.getState().selection);
}

function hasMovablePlacements({ document }: Workspace): boolean {
  const { topology } = document.getState();
  return Object.keys(topology.layout).length > lockedIds(topology).length;
}

function hasLinks({ document }: Workspace): boolean {
  const { links, endpoints } = document.getState().topology;
  return links.length > 0 || endpoints.some((each) => 'members' in each);
}

/** Loads the layout engine first. */
function arrangeByLinks(workspace: Workspace): Promise<void> {
  return runTask(workspace.session, texts.arranging, async (signal) => {
    try {
      const { arrangeByFoundLinks } = await import('../arrange-design.ts');
      await arrangeByFoundLinks(workspace, signal);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      workspace.session.getState().notify('error', message(texts.linksFailed, { reason }));
    }
  });
}

function ungroup(workspace: Workspace): void {
  const { document, session } = workspace;
  const { topology, dispatch } = document.getState();
  const { domains } = topologyIndex(topology);
  const { selection, select, notify } = session.getState();
  const inside = insideOf(workspace);
  const ids = [...selection].filter((id) => domains.has(id));
  const label = message(texts.ungrouped, { count: ids.length });
  const result = dispatch({ type: 'batch', label, commands: [{ type: 'remove', ids }] });
  if (result.ok) select(inside);
  else notify('warning', result.reason);
}

/**
 * Ids of the direct contents of the selected containers, without elements that are selected
 * themselves.
 */
function insideOf({ document, session }: Workspace): readonly string[] {
  const { domainsIn, hostsIn } = topologyIndex(document.getState().topology);
  const { selection } = session.getState();
  return [...selection]
    .flatMap((id) => [...(domainsIn.get(id) ?? []), ...(hostsIn.get(id) ?? [])])
    .flatMap(({ id }) => (selection.has(id) ? [] : [id]));
}
