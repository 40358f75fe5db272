import { applyCommand } from '../../../design/commands/apply.ts';
import type { Command } from '../../../design/commands/command.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { kindIcons, kindTitle } from '../../platform/react/kind-icon.tsx';
import { useText, useWorkspace } from '../../platform/react/workspace.tsx';
import { itemKind, addedElementId } from '../../store/place-item.ts';
import type { PaletteItem } from '../../store/session-store.ts';
import type { MenuAction } from '../../ui/menu-items.tsx';
import type { Scene } from './scene/use-scene.ts';

/** Creates menu items that add elements. `make` returns the command for each. */
export type Additions = (
  items: readonly PaletteItem[],
  make: (item: PaletteItem) => Command,
) => MenuAction[];

/** Returns menu items that add elements and then select them. Refused ones are left out. */
export function useAdditions({ index }: Scene, onAdded?: (id: string) => void): Additions {
  const { language } = useText();
  const { document, session } = useWorkspace();
  const edit = useEdit();
  const add = (item: PaletteItem, command: Command): void => {
    if (!edit(command).ok) return;
    const made = addedElementId(index.topology, document.getState().topology, item);
    if (made === undefined) return;
    session.getState().select([made]);
    session.getState().requestView('reveal', [made]);
    onAdded?.(made);
  };
  return (items, make) =>
    items.flatMap((item) => {
      const command = make(item);
      if (!applyCommand(index.topology, command).ok) return [];
      const kind = itemKind(item);
      return [
        {
          id: `add-${kind}`,
          label: kindTitle(kind, language),
          icon: kindIcons[kind],
          onSelect: () => add(item, command),
        },
      ];
    });
}
