import { Plus } from 'lucide-react';
import { message, renderMessage, type Language } from '../../../design/model/message.ts';
import type { ActionRow, ActionRows } from '../../platform/react/actions.tsx';
import { kindIcons, kindTitle } from '../../platform/react/kind-icon.tsx';
import { topologyIndex, type Workspace } from '../../platform/react/workspace.tsx';
import { addedElementId, itemKind, paletteItems } from '../../store/place-item.ts';
import type { PaletteItem } from '../../store/session-store.ts';
import { addAtBestLocation } from '../../store/suggest-locations.ts';
import { announce } from '../../ui/announce.ts';
import type { Services } from '../services.ts';
import { needsEditing } from './action-helpers.ts';

const added = { en: '{name} added and selected.' };

export const add = ({ language }: Services) =>
  ({
    ...addElements(language),
    // Opens a list of elements that can be added at the pointer.
    'quick-add': {
      icon: Plus,
      shortcuts: ['A'],
      needs: [needsEditing],
      run: ({ session }) => session.getState().set({ quickAdd: true }),
    },
  }) satisfies ActionRows;

/** One action for each kind of element. */
function addElements(language: () => Language) {
  const rows = paletteItems.map((item): [string, ActionRow] => {
    const kind = itemKind(item);
    const run = (workspace: Workspace): void => addElement(workspace, item, language());
    return [`add-${kind}`, { icon: kindIcons[kind], needs: [needsEditing], run }];
  });
  return Object.fromEntries(rows) as Record<`add-${ReturnType<typeof itemKind>}`, ActionRow>;
}

/** Adds an element at a sensible location and selects it. */
function addElement({ document, session }: Workspace, item: PaletteItem, language: Language): void {
  const { topology: before, history, dispatch } = document.getState();
  const { selection, select, requestView, notify } = session.getState();
  const earlier = history.past.at(-1)?.topology;
  const result = dispatch(addAtBestLocation(topologyIndex(before), item, selection, earlier));
  if (!result.ok) {
    notify('warning', result.reason);
    return;
  }
  const made = addedElementId(before, document.getState().topology, item);
  if (made === undefined) return;
  select([made]);
  requestView('reveal', [made]);
  announce(renderMessage(message(added, { name: kindTitle(itemKind(item), language) }), language));
}
