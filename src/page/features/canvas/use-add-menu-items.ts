import { StickyNote } from 'lucide-react';
import { addPaletteItem, planAddition } from '../../platform/react/addition.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { paletteKind, type DropPlace } from '../../store/place-item.ts';
import { applyAddition } from '../../store/plan-palette-drop.ts';
import type { PaletteChoice } from '../../store/session-store.ts';
import { texts } from './texts.ts';
import { kindIcons, kindTitle } from '../../platform/react/kind-icon.tsx';
import { useText, useWorkspace } from '../../platform/react/workspace.tsx';
import type { MenuAction } from '../../ui/menu-items.tsx';

/** Creates menu items that add entries. Without a place, each goes where a click on it would. */
export type Additions = (
  items: readonly PaletteChoice[],
  placeOf: (item: PaletteChoice) => DropPlace | undefined,
) => MenuAction[];

/** Returns menu items that add elements and then select them. Refused ones are left out. */
export function useAddMenuItems(onAdded?: (id: string) => void): Additions {
  const t = useTexts(texts);
  const { language } = useText();
  const workspace = useWorkspace();
  const { document, session } = workspace;
  const add = (item: PaletteChoice, place: DropPlace | undefined): void => {
    const before = session.getState().selection;
    addPaletteItem(workspace, item, place);
    const { selection, requestView } = session.getState();
    const [made] = selection;
    if (selection === before || made === undefined) return;
    requestView('reveal', [made]);
    onAdded?.(made);
  };
  return (items, placeOf) =>
    items.flatMap((item) => {
      const place = placeOf(item);
      const addition = planAddition(workspace, item, place);
      if (!applyAddition(document.getState().topology, addition).ok) return [];
      const kind = paletteKind(item);
      const isOwn = kind === 'note' || kind === 'vip';
      return {
        id: `add-${kind}`,
        label: isOwn ? t(`menu.${kind}`) : kindTitle(kind, language),
        icon: kind === 'note' ? StickyNote : kindIcons[kind],
        onSelect: () => add(item, place),
      };
    });
}
