import type { LayerChangeId } from '../../../design/commands/offers/layer-change-ids.ts';
import { layerChanges } from '../../../design/commands/offers/layer-changes.ts';
import { pastedTopLevelIds } from '../../../design/commands/parts/plan-paste.ts';
import { message } from '../../../design/model/message.ts';
import { topologyIndex, type Workspace } from '../../platform/react/workspace.tsx';

const unfit = { en: 'This change cannot be applied to the design.' };

/**
 * Applies the layer change `id`, such as `more-masters`, to the selection or else to the first
 * element that it fits. Selects the new elements.
 */
export function changeTopology({ document, session }: Workspace, id: LayerChangeId): void {
  const { topology: before, dispatch } = document.getState();
  const { selection, select, requestView, notify } = session.getState();
  const index = topologyIndex(before);
  const [found] = layerChanges(index, [...selection, ...index.elements.keys()], id);
  if (found === undefined) {
    notify('info', message(unfit));
    return;
  }
  const result = dispatch(found.command);
  if (!result.ok) {
    notify('warning', result.reason);
    return;
  }
  const made = pastedTopLevelIds(before, result.topology);
  select(made);
  requestView('reveal', made);
}
