import type { ComponentType, FunctionComponent, ReactNode } from 'react';
import type { Topology } from '../../../design/model/topology.ts';
import { deleteUndoSteps } from '../../platform/storage/history-storage.ts';
import { useSession, useWorkspace } from '../../platform/react/workspace.tsx';
import type { DialogId } from '../../store/open-dialog.ts';
import { lazyDialog } from '../loading/lazy-dialog.tsx';
import { showDesign } from '../opening/open-design.ts';
import type { Services } from '../services.ts';

/** The props that every dialog receives. */
interface DialogProps extends Pick<Services, 'storage' | 'versions' | 'disk'> {
  /** Handles a text as if it were pasted on the canvas. */
  readonly onText: (text: string) => void;
  /** Opens a stored design and keeps its id. */
  readonly onOpen: (id: string, topology: Topology) => void;
  /** Deletes other stored data of a permanently deleted design. */
  readonly onRemove: (id: string) => Promise<void>;
}

const loadPalette = () => import('../../features/command-palette/command-palette.tsx');
const loadTargetChooser = () => import('../../features/command-palette/choose-target.tsx');

/** Loads each dialog when it opens. */
export const dialogs: Readonly<Record<DialogId, () => Promise<ComponentType<DialogProps>>>> = {
  starters: async () =>
    (await import('../../features/templates/templates-dialog.tsx')).TemplatesDialog,
  goal: async () => (await import('../../features/goal/goal-dialog.tsx')).GoalDialog,
  front: async () => (await import('../../features/front/front-dialog.tsx')).FrontDialog,
  library: async () => (await import('../../features/library/library-dialog.tsx')).LibraryDialog,
  variants: async () => (await import('../../features/library/variants-dialog.tsx')).VariantsDialog,
  import: async () =>
    (await import('../../features/import/import-text-dialog.tsx')).ImportTextDialog,
  'edited-diagram': async () =>
    (await import('../../features/import/edited-diagram-dialog.tsx')).EditedDiagramDialog,
  'save-version': async () =>
    (await import('../../features/changes/save-version-dialog.tsx')).SaveVersionDialog,
  present: async () =>
    (await import('../../features/presentation/present-dialog.tsx')).PresentDialog,
  presentation: async () =>
    (await import('../../features/presentation/presentation.tsx')).Presentation,
  export: async () => (await import('./export-dialog.tsx')).ExportDialog,
  'copy-by-hand': async () => (await import('../../features/export/copy-by-hand.tsx')).CopyByHand,
  'paste-rows': async () => (await import('../../features/hosts/paste-dialog.tsx')).PasteDialog,
  replace: async () => (await import('../../features/hosts/replace-dialog.tsx')).ReplaceDialog,
  'fix-all': async () => (await import('../../features/problems/fix-all-dialog.tsx')).FixAllDialog,
  connect: async () => (await loadTargetChooser()).ConnectTo,
  move: async () => (await loadTargetChooser()).MoveTo,
  commands: async () => (await loadPalette()).CommandPalette,
  find: async () => (await loadPalette()).FindElement,
  shortcuts: async () => (await import('../keyboard/shortcuts-dialog.tsx')).ShortcutsDialog,
  parted: async () => (await import('../saving/edit-conflict-dialog.tsx')).EditConflictDialog,
  'disk-changed': async () => (await import('../saving/disk-changed-dialog.tsx')).DiskChangedDialog,
  rules: async () => (await import('../../features/rules/rules-dialog.tsx')).RulesDialog,
  glossary: async () => (await import('../../features/help/glossary-dialog.tsx')).GlossaryDialog,
};

const components = Object.fromEntries(
  Object.entries(dialogs).map(([id, load]) => [id, lazyDialog(load)]),
) as Readonly<Record<DialogId, FunctionComponent<DialogProps>>>;

export function Dialogs({ services }: { services: Services }): ReactNode {
  const { storage, versions, disk } = services;
  const workspace = useWorkspace();
  const { document, session } = workspace;
  const id = useSession((state) => state.dialog?.id);
  const Dialog = id === undefined ? null : components[id];
  return (
    Dialog && (
      <Dialog
        storage={storage}
        versions={versions}
        disk={disk}
        onText={(text) => {
          void import('../opening/paste-text.ts').then(({ pasteText }) =>
            pasteText(workspace, text),
          );
        }}
        onOpen={(design, topology) => showDesign(document, session, design, topology)}
        onRemove={async (design) => {
          await Promise.all([disk?.forget(design), deleteUndoSteps(design)]);
        }}
      />
    )
  );
}
