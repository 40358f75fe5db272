import type { Command } from '../../../design/commands/command.ts';
import type { LayerChangeId } from '../../../design/commands/offers/layer-change-ids.ts';
import { pastedTopLevelIds } from '../../../design/commands/parts/plan-paste.ts';
import { message } from '../../../design/model/message.ts';
import { planLayerChange } from '../../platform/jobs/edits.ts';
import { runLongEdit } from '../../platform/react/long-edit.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';

const unfit = { en: 'This change cannot be applied to the design.' };

/**
 * Applies the layer change `id`, such as `more-masters`, to the selection or else to the first
 * element that it fits. Selects the new elements.
 */
export function changeTopology(
  workspace: Pick<Workspace, 'document' | 'session'>,
  id: LayerChangeId,
): Promise<void> {
  const { topology, dispatch } = workspace.document.getState();
  const { selection, select, requestView, notify } = workspace.session.getState();
  const apply = (command: Command | undefined): void => {
    if (command === undefined) {
      notify('info', message(unfit));
      return;
    }
    const result = dispatch(command);
    if (!result.ok) {
      notify('warning', result.reason);
      return;
    }
    const made = pastedTopLevelIds(topology, result.topology);
    select(made);
    requestView('reveal', made);
  };
  const input = { topology, id, selection };
  return runLongEdit(workspace, { job: 'layerChange', input, planHere: planLayerChange, apply });
}
