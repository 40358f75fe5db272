import {
  BookmarkPlus,
  FileInput,
  FileTerminal,
  FilePlus2,
  FolderInput,
  FolderOpen,
  Goal,
  LayoutTemplate,
  Library,
  ListOrdered,
  Save,
} from 'lucide-react';
import { blankTopology } from '../../../design/model/blank-topology.ts';
import { message } from '../../../design/model/message.ts';
import { pickFiles } from '../../platform/disk/file-pickers.ts';
import { chooseFiles, chooseFolder, saveFile } from '../../platform/browser/files.ts';
import type { ActionRows } from '../../platform/react/actions.tsx';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { now, type ShownComparison } from '../../store/comparison.ts';
import { comparisonIn } from '../../store/mode.ts';
import type { Services } from '../services.ts';
import { opensDialog } from './action-helpers.ts';
import { downloadDesignFile } from '../../platform/export/download-design.ts';

const noChooser = {
  en: 'The browser opens its file dialog only after a click or key press. Click anywhere and try again, or drop a file here.',
};

export const designActions = ({ disk }: Services) =>
  ({
    'new-design': {
      icon: FilePlus2,
      run: ({ openDesign, session }) => {
        openDesign(blankTopology());
        // An open panel would cover the templates.
        session.getState().set({ panel: null });
      },
    },
    'open-file': { icon: FolderOpen, shortcuts: ['Mod+O'], run: openFile },
    'open-folder': {
      icon: FolderInput,
      run: openFolder,
    },
    'import-text': {
      icon: FileInput,
      run: opensDialog('import'),
    },
    'download-collect-script': { icon: FileTerminal, run: downloadCollectScript },
    // Saves the design to its file. Downloads it if the browser cannot write to files.
    'save-file': {
      icon: Save,
      shortcuts: ['Mod+S'],
      worksInText: true,
      run: ({ document, session }) =>
        disk?.save() ?? downloadDesignFile(document.getState().topology, session),
    },
    'show-starters': { icon: LayoutTemplate, run: opensDialog('starters') },
    'find-design': {
      icon: Goal,
      run: opensDialog('goal'),
    },
    'show-library': {
      icon: Library,
      run: opensDialog('library'),
    },
    'compare-designs': {
      shortcuts: ['Shift+D', 'Shift+H'],
      run: opensChangesTab('changes'),
    },
    'plan-change': {
      icon: ListOrdered,
      run: opensChangesTab('steps'),
    },
    'save-version': {
      icon: BookmarkPlus,
      shortcuts: ['Shift+S'],
      run: opensDialog('save-version'),
    },
  }) satisfies ActionRows;

/**
 * Returns the `run` of an action that opens the Changes panel on `tab`. If nothing is being
 * compared, `before` starts as `now`, and the panel replaces it once it has read the saved
 * versions.
 */
function opensChangesTab(tab: NonNullable<ShownComparison['tab']>) {
  return ({ session }: Workspace): void => {
    const comparison = comparisonIn(session.getState()) ?? { before: now, after: now };
    session.getState().compare({ ...comparison, tab });
  };
}

/**
 * Whether the browser would open its file dialog now, which needs a recent click or key press.
 * Warns the user if not.
 */
function canOpenFileDialog({ session }: Workspace): boolean {
  // Undefined in browsers without `userActivation`.
  const activation = navigator.userActivation as UserActivation | undefined;
  if (activation?.isActive !== false) return true;
  session.getState().notify('warning', message(noChooser));
  return false;
}

async function openFolder(workspace: Workspace): Promise<void> {
  if (!canOpenFileDialog(workspace)) return;
  const chosen = await chooseFolder();
  await (await import('../opening/open-files.ts')).openChosenFolder(workspace, chosen);
}

async function openFile(workspace: Workspace): Promise<void> {
  if (!canOpenFileDialog(workspace)) return;
  const picked = await pickFiles();
  const files = picked === undefined ? await chooseFiles() : [...picked.keys()];
  const { openFiles } = await import('../opening/open-files.ts');
  await openFiles(workspace, files, picked);
}

async function downloadCollectScript(): Promise<void> {
  const { standaloneCollectScript } =
    await import('../../../bundle/operator-tools/collect-script.ts');
  saveFile('collect.sh', standaloneCollectScript(), 'text/x-shellscript');
}
