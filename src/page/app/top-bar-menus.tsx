import { useEffect, useState, type ReactNode } from 'react';
import type { DesignStorage } from '../platform/design-storage.ts';
import { readStoredDesign, type StoredDesign } from '../platform/stored-design.ts';
import { actionTexts } from '../platform/react/action-texts.ts';
import { useAction, type ActionId } from '../platform/react/actions.tsx';
import { useNarrow } from '../platform/react/narrow.ts';
import { useDocument, useWorkspace } from '../platform/react/workspace.tsx';
import { useTexts } from '../platform/react/use-texts.ts';
import { useTime } from '../platform/react/use-time.ts';
import type { MenuItem } from '../ui/menu-items.tsx';
import { MenuEntries } from '../ui/menu.tsx';
import { texts } from './texts.ts';

/** Everything without its own button: the design, then editing, page and help. */
export function MainEntries({ storage }: { storage: DesignStorage }): ReactNode {
  const t = useTexts(actionTexts);
  const edit = useMenuActions(editing);
  const arrange = useMenuActions(arranging);
  const view = useMenuActions(viewing);
  const help = useMenuActions(helping);
  const submenu = (
    id: keyof typeof actionTexts.actionGroups,
    items: readonly MenuItem[],
  ): MenuItem => ({
    kind: 'submenu',
    id,
    label: t(`actionGroups.${id}`),
    items,
  });
  const narrow = useNarrow();
  /** On a wide page, the top bar has buttons for these. */
  const isHidden = ({ id }: MenuItem): boolean =>
    !narrow && ['new-design', 'open-file', 'export'].includes(id);
  const items: MenuItem[] = [
    ...useMenuActions(opening),
    useRecentDesigns(storage),
    { kind: 'separator', id: 'after-files' },
    ...useMenuActions(working),
    { kind: 'separator', id: 'after-design' },
    ...useMenuActions(['export', 'copy-document', 'present', 'print']),
    { kind: 'separator', id: 'after-output' },
    submenu('edit', edit),
    submenu('arrange', arrange),
    submenu('view', view),
    { kind: 'separator', id: 'after-view' },
    ...useMenuActions(['switch-language', 'switch-theme']),
    submenu('help', help),
    { kind: 'separator', id: 'after-help' },
    ...useMenuActions(['show-commands']),
  ];
  return <MenuEntries items={items.filter((item) => !isHidden(item))} />;
}

const opening = [
  'new-design',
  'show-starters',
  'find-design',
  'open-file',
  'import-text',
  'show-library',
  'duplicate-design',
  'save-file',
  'save-file-as',
] as const;
const working = ['save-version', 'compare-designs'] as const;
const editing = [
  'undo',
  'redo',
  'copy-selection',
  'paste',
  'duplicate-selection',
  'delete-selection',
  'select-all',
  'find-element',
  'assign-addresses',
  'fix-all-safe',
] as const;
const arranging = ['tidy-layout', 'spread-over-zones', 'place-freely'] as const;
const viewing = [
  'show-problems',
  'show-hosts',
  'show-analysis',
  'show-failures',
  'show-mermaid',
  'show-files',
  'show-settings',
  'toggle-simulation',
  'toggle-focus',
  'zoom-to-selection',
] as const;
const helping = ['show-glossary', 'show-rules', 'show-shortcuts', 'show-licences'] as const;

/** The number of actions must not change between renders. */
function useMenuActions(ids: readonly ActionId[]): readonly MenuItem[] {
  return ids.map((id): MenuItem => {
    // oxlint-disable-next-line react-hooks/rules-of-hooks -- the lists are constants
    const { label, icon, shortcut, enabled, run } = useAction(id);
    return { id, label, icon, shortcut, disabled: !enabled, onSelect: run };
  });
}

/** The most recently edited designs on this device, without the open one. */
function useRecentDesigns(storage: DesignStorage): MenuItem {
  const t = useTexts(texts);
  const { document, session } = useWorkspace();
  const currentId = useDocument((state) => state.designId);
  const [recent, setRecent] = useState<readonly StoredDesign[]>([]);
  useEffect(() => {
    storage.listNewest(12).then(setRecent, () => setRecent([]));
  }, [storage]);
  const open = async (design: StoredDesign): Promise<void> => {
    const reading = await readStoredDesign(design);
    if (!reading.ok) {
      session.getState().notify('error', reading.message);
      return;
    }
    document.getState().open(design.id, reading.topology);
    session.getState().select([]);
    session.getState().requestView('fit');
  };
  const others = recent.filter(({ id }) => id !== currentId);
  const time = useTime();
  return {
    kind: 'submenu',
    id: 'recent',
    label: t('recent'),
    disabled: others.length === 0,
    items: others.map((design) => ({
      id: design.id,
      label: design.name || t('unnamed'),
      note: time(design.savedAt),
      onSelect: () => void open(design),
    })),
  };
}
