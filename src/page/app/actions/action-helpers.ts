import { hasContent } from '../../../design/model/has-content.ts';
import { localizedTexts, type Localized } from '../../../design/model/message.ts';
import type { UnmetNeed } from '../../platform/react/actions.tsx';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { onlyReading } from '../../store/document-store.ts';
import type { OpenDialog } from '../../store/open-dialog.ts';

export const reasons = localizedTexts({
  simulating: 'Exit the simulation to edit the design.',
  comparing: 'Close the Changes view (Escape) to edit the design.',
  nothingSelected: 'Select something on the canvas first.',
  emptyDesign: 'The design is empty. Open a template or drag something from the palette.',
  nothingToUndo: 'Nothing to undo.',
  otherDatastore: 'Quorate can only simulate clusters that use etcd.',
  noComponents: 'The design has no load balancer, master, etcd member or worker yet.',
});

/**
 * Builds an entry for the `needs` of an action. It returns `reason` if `test` fails, which disables
 * the action.
 */
export function actionCondition(
  test: (workspace: Workspace) => boolean,
  reason: Localized,
): UnmetNeed {
  return (workspace) => (test(workspace) ? undefined : reason);
}

/** During a simulation or comparison, the design cannot be edited. */
export const needsEditing: UnmetNeed = ({ document, session }) => {
  if (document.getState().readOnly) return onlyReading;
  const { mode } = session.getState();
  if (mode.kind === 'compare') return reasons.comparing;
  return mode.kind === 'simulate' ? reasons.simulating : undefined;
};

export function canEdit(workspace: Workspace): boolean {
  return needsEditing(workspace) === undefined;
}

export const selection = actionCondition(
  ({ session }) => session.getState().selection.size > 0,
  reasons.nothingSelected,
);

export const content = actionCondition(
  ({ document }) => hasContent(document.getState().topology),
  reasons.emptyDesign,
);

export const components = actionCondition(
  ({ document }) => document.getState().topology.components.length > 0,
  reasons.noComponents,
);

export const knownDatastore = actionCondition(({ document }) => {
  const { checks, etcdClusters } = document.getState().topology;
  return !checks.datastore || etcdClusters.length > 0;
}, reasons.otherDatastore);

/** Returns the `run` of an action that opens a dialog. */
export function opensDialog(id: OpenDialog['id']) {
  return ({ session }: Workspace): void => session.getState().set({ dialog: { id } });
}
