import { Plus, StickyNote } from 'lucide-react';
import type { ActionRow, ActionRows } from '../../platform/react/actions.tsx';
import { addPaletteItem } from '../../platform/react/addition.ts';
import { kindIcons } from '../../platform/react/kind-icon.tsx';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { paletteChoices, paletteKind, type PaletteKind } from '../../store/place-item.ts';
import { needsEditing } from './action-helpers.ts';

export const add = {
  ...paletteActions(),
  // Opens a list of elements that can be added at the pointer.
  'quick-add': {
    icon: Plus,
    shortcuts: ['A'],
    needs: [needsEditing],
    run: ({ session }) => session.getState().set({ quickAdd: true }),
  },
} satisfies ActionRows;

/** One action for each palette entry. */
function paletteActions() {
  const rows = paletteChoices.map((item): [string, ActionRow] => {
    const kind = paletteKind(item);
    const icon = kind === 'note' ? StickyNote : kindIcons[kind];
    const run = (workspace: Workspace): void => addPaletteItem(workspace, item);
    return [`add-${kind}`, { icon, needs: [needsEditing], run }];
  });
  return Object.fromEntries(rows) as Record<`add-${PaletteKind}`, ActionRow>;
}
