import {
  ClipboardPaste,
  Copy,
  CopyPlus,
  FlaskConical,
  FolderInput,
  Redo2,
  Scissors,
  Spline,
  TableRowsSplit,
  TextCursorInput,
  Trash2,
  Undo2,
  Wrench,
} from 'lucide-react';
import { pastedTopLevelIds } from '../../../design/commands/parts/plan-paste.ts';
import { isDevice } from '../../../design/model/load-balancing/devices.ts';
import type { Localized, Message } from '../../../design/model/message.ts';
import type { ActionRow, ActionRows } from '../../platform/react/actions.tsx';
import { deleteElements } from '../../platform/react/edit.ts';
import { kindOf } from '../../platform/react/kind-icon.tsx';
import { isNarrow } from '../../platform/react/narrow.ts';
import { topologyIndex, type Workspace } from '../../platform/react/workspace.tsx';
import { describeScenarioStep } from '../../store/describe-step.ts';
import { beginSimulation, stepBack, stepForward } from '../../store/simulation.ts';
import { isApplePlatform } from '../../ui/shortcut.ts';
import {
  knownDatastore,
  components,
  needsEditing,
  actionCondition,
  opensDialog,
  reasons,
  selection,
} from './action-helpers.ts';
import { copySelection, finishCut, duplicateSelection, pasteFromClipboard } from './clipboard.ts';
import { comparisonIn, isSimulating, simulationIn } from '../../store/mode.ts';
import { startSimulation } from '../../platform/react/start-simulation.ts';
import { addedServiceIds } from '../../store/place-item.ts';

const notOnlyServices = actionCondition(
  ({ document, session }) => {
    const index = topologyIndex(document.getState().topology);
    const selected = [...session.getState().selection];
    return selected.length === 0 || selected.some((id) => kindOf(index, id) !== 'service');
  },
  { en: 'Open the service’s properties to set its hosts and connections.' },
);
const shapes = actionCondition(
  (workspace) => hasSelectedShape(workspace) || hasSelectedDevice(workspace),
  reasons.nothingSelected,
);
const copiable = actionCondition(hasSelectedShape, {
  en: 'A device cannot be copied or cut without its load balancer. Duplicate the device instead, or drag it to another zone.',
});

export const edit = {
  undo: {
    icon: Undo2,
    shortcuts: ['Mod+Z'],
    ...undoRedoAction('undo', reasons.nothingToUndo),
  },
  redo: {
    icon: Redo2,
    // `Mod+Y` is left out on a Mac, where it opens the browser history.
    shortcuts: isApplePlatform() ? ['Mod+Shift+Z'] : ['Mod+Shift+Z', 'Mod+Y'],
    ...undoRedoAction('redo', { en: 'Nothing to redo.' }),
  },
  'copy-selection': {
    icon: Copy,
    shortcuts: ['Mod+C'],
    byBrowser: true,
    needs: [notOnlyServices, shapes, copiable],
    run: async (workspace) => {
      await copySelection(workspace);
    },
  },
  'cut-selection': {
    icon: Scissors,
    shortcuts: ['Mod+X'],
    byBrowser: true,
    needs: [needsEditing, notOnlyServices, shapes, copiable],
    run: async (workspace) => {
      // Delete only what was copied successfully.
      const text = await copySelection(workspace);
      if (text !== undefined) finishCut(workspace, text);
    },
  },
  paste: {
    icon: ClipboardPaste,
    shortcuts: ['Mod+V'],
    byBrowser: true,
    needs: [needsEditing],
    run: pasteFromClipboard,
  },
  'paste-rows': {
    icon: TableRowsSplit,
    needs: [needsEditing],
    run: opensDialog('paste-rows'),
  },
  'duplicate-selection': {
    icon: CopyPlus,
    shortcuts: ['Mod+D'],
    needs: [needsEditing, notOnlyServices, shapes],
    run: duplicateSelection,
  },
  'delete-selection': {
    icon: Trash2,
    shortcuts: ['Delete', 'Backspace'],
    needs: [needsEditing, selection],
    run: (workspace) => {
      deleteElements(workspace, workspace.session.getState().selection);
    },
  },
  'rename-selection': {
    icon: TextCursorInput,
    shortcuts: ['F2'],
    needs: [
      needsEditing,
      actionCondition(({ session }) => session.getState().selection.size === 1, {
        en: 'Select one element first.',
      }),
    ],
    run: ({ session }) => {
      const [only] = session.getState().selection;
      if (only !== undefined) session.getState().set({ renaming: only });
    },
  },
  'connect-to': {
    icon: Spline,
    shortcuts: ['C'],
    needs: [needsEditing, selection, notOnlyServices],
    run: opensDialog('connect'),
  },
  'move-to': {
    icon: FolderInput,
    shortcuts: ['M'],
    needs: [needsEditing, selection, notOnlyServices],
    run: opensDialog('move'),
  },
  'fix-all-safe': {
    icon: Wrench,
    shortcuts: ['Shift+F'],
    needs: [needsEditing, actionCondition(hasSafeFix, { en: 'No safe fixes are available.' })],
    run: opensDialog('fix-all'),
  },
  'toggle-simulation': {
    icon: FlaskConical,
    shortcuts: ['Shift+W'],
    needs: [components, knownDatastore],
    isChecked: ({ session }) => isSimulating(session.getState()),
    run: (workspace) => {
      const { mode, leave, set } = workspace.session.getState();
      if (mode.kind === 'simulate') return leave('simulate');
      if (startSimulation(workspace, beginSimulation()) && isNarrow()) set({ panel: 'what-if' });
    },
  },
} satisfies ActionRows;

/** Whether a shape is selected, not only links. */
function hasSelectedShape({ document, session }: Workspace): boolean {
  const index = topologyIndex(document.getState().topology);
  return [...session.getState().selection].some((id) => kindOf(index, id) !== undefined);
}

function hasSelectedDevice({ session }: Workspace): boolean {
  return [...session.getState().selection].some(isDevice);
}

function hasSafeFix({ session }: Workspace): boolean {
  const diagnostics = session.getState().assessment?.diagnostics ?? [];
  return diagnostics.some(({ fix }) => fix?.kind === 'safe');
}

/**
 * The label of the step that undo or redo would apply. During a simulation, they move through the
 * simulation's steps, because the canvas would not show that an edit was undone.
 */
function undoRedoLabel(
  { document, session }: Workspace,
  way: 'undo' | 'redo',
): Message | undefined {
  const { topology, history } = document.getState();
  const comparison = comparisonIn(session.getState());
  if (comparison !== null) {
    const { label, isEdit = false } = (way === 'undo' && comparison.decided) || {};
    // Offer no undo if the decision in the comparison is no longer the last edit, for example after
    // an edit in another tab.
    return isEdit && history.past.at(-1)?.label !== label ? undefined : label;
  }
  const simulation = simulationIn(session.getState());
  if (simulation === null) {
    return (way === 'undo' ? history.past.at(-1) : history.future.at(0))?.label;
  }
  const step = simulation.steps[simulation.cursor - (way === 'undo' ? 1 : 0)];
  return step && describeScenarioStep(topologyIndex(topology), step);
}

/**
 * The fields that the undo and redo actions share. `none` is the reason shown if there is no step.
 */
function undoRedoAction(way: 'undo' | 'redo', none: Localized) {
  return {
    needs: [actionCondition((workspace) => undoRedoLabel(workspace, way) !== undefined, none)],
    labelData: (workspace) => ({ step: undoRedoLabel(workspace, way) ?? '' }),
    run: ({ document, session }) => {
      const { mode, simulate, select, enter } = session.getState();
      if (mode.kind === 'compare' && mode.comparison.decided !== undefined) {
        const { isEdit, previous } = mode.comparison.decided;
        if (isEdit) document.getState().undo();
        enter({ kind: 'compare', comparison: previous });
        return;
      }
      if (mode.kind === 'simulate') {
        simulate(way === 'undo' ? stepBack : stepForward);
        return;
      }
      const { topology: before } = document.getState();
      document.getState()[way]();
      // Select the elements that reappear.
      const { topology: after } = document.getState();
      const elements = pastedTopLevelIds(before, after);
      const back = elements.length > 0 ? elements : addedServiceIds(before, after);
      if (back.length > 0) select(back);
    },
  } satisfies ActionRow;
}
