import { Grid2x2, Split, Ungroup } from 'lucide-react';
import { DesignDraft } from '../../../design/commands/draft.ts';
import { mainLocations } from '../../../design/graph/domains.ts';
import { enclosingSiteOf, withDeviceCards } from '../../../design/graph/device-cards.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import type { ActionRows } from '../../platform/react/actions.tsx';
import { topologyIndex, type Workspace } from '../../platform/react/workspace.tsx';
import { needsEditing, actionCondition } from './action-helpers.ts';

const texts = {
  tidy: { en: 'Tidy up' },
  tidyAlready: { en: 'The layout is already tidy.' },
  hosts: { en: 'Add hosts first.' },
  even: { en: 'The hosts are already spread evenly.' },
  notEmpty: { en: 'First select a failure domain that is not empty.' },
  ungrouped: { en: 'Ungroup {count} {count|failure domain|failure domains}' },
} satisfies Record<string, Localized>;

export const arrangeActions = {
  // Discards all manual positions, so that every shape returns to its slot in the automatic layout.
  'tidy-layout': {
    icon: Grid2x2,
    needs: [
      needsEditing,
      actionCondition((workspace) => manuallyPlacedIds(workspace).length > 0, texts.tidyAlready),
    ],
    run: resetManualLayout,
  },
  // Removes the selected containers, keeps their contents and selects them.
  ungroup: {
    icon: Ungroup,
    needs: [
      needsEditing,
      actionCondition((workspace) => childrenOfSelection(workspace).length > 0, texts.notEmpty),
    ],
    run: ungroupSelection,
  },
  'spread-over-zones': {
    icon: Split,
    needs: [needsEditing, actionCondition(hasHosts, texts.hosts)],
    run: spreadHosts,
  },
} satisfies ActionRows;

function manuallyPlacedIds({ document }: Workspace): readonly string[] {
  return Object.keys(document.getState().topology.layout);
}

function resetManualLayout(workspace: Workspace): void {
  const { document, session } = workspace;
  const placements = Object.fromEntries(manuallyPlacedIds(workspace).map((id) => [id, null]));
  const commands = [{ type: 'set-layout', placements }] as const;
  session.getState().set({ isLayoutAnimated: true });
  document.getState().dispatch({ type: 'batch', label: message(texts.tidy), commands });
  session.getState().requestView('fit');
}

function hasHosts({ document }: Workspace): boolean {
  return document.getState().topology.hosts.length > 0;
}

/**
 * Spreads the selected hosts evenly over the main locations, or all hosts if fewer than two are
 * selected. If there is only one location, two more are added first.
 */
async function spreadHosts(workspace: Workspace): Promise<void> {
  const { planHostSpread, selectedHosts } =
    await import('../../../design/commands/moving/spread-hosts.ts');
  const { topology, dispatch } = workspace.document.getState();
  const { selection, notify, set } = workspace.session.getState();
  const index = withDeviceCards(topologyIndex(topology));
  const [first, second] = mainLocations(index);
  // New sites also need their racks and subnets, which `changeTopology` adds.
  if (first === undefined || (second === undefined && enclosingSiteOf(index, first.id) === first)) {
    const { changeTopology } = await import('./apply-layer-change.ts');
    return changeTopology(workspace, 'spread');
  }
  const isPart = selectedHosts(index, selection).length > 1;
  const { kind, parent } = first;
  const draft = new DesignDraft(index);
  for (let left = second === undefined ? 2 : 0; left > 0; left -= 1)
    draft.run({ type: 'add-failure-domain', kind, ...(parent && { parent }) });
  const moves = planHostSpread(draft.index, isPart ? selection : draft.index.hosts.keys());
  if (moves !== undefined) draft.run(moves);
  const command = moves?.type === 'batch' ? draft.toBatch(moves.label) : undefined;
  if (command === undefined) {
    notify('info', message(texts.even));
    return;
  }
  set({ isLayoutAnimated: true });
  const result = dispatch(command);
  if (!result.ok) notify('warning', result.reason);
}

function ungroupSelection(workspace: Workspace): void {
  const { document, session } = workspace;
  const { topology, dispatch } = document.getState();
  const { domains } = topologyIndex(topology);
  const { selection, select, notify } = session.getState();
  const inside = childrenOfSelection(workspace);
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
function childrenOfSelection({ document, session }: Workspace): readonly string[] {
  const { domainsIn, hostsIn } = topologyIndex(document.getState().topology);
  const { selection } = session.getState();
  return [...selection]
    .flatMap((id) => [...(domainsIn.get(id) ?? []), ...(hostsIn.get(id) ?? [])])
    .flatMap(({ id }) => (selection.has(id) ? [] : [id]));
}
