import { localizedTexts, message } from '../../../design/model/message.ts';
import { encodedDesignInLink } from '../../../design/share/design-in-link.ts';
import type { DesignStorage } from '../../platform/storage/design-storage.ts';
import { isPhone } from '../../platform/react/narrow.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { openDesignReadOnly } from './open-read-only.ts';

export const linkTexts = localizedTexts({
  link: 'Shared link',
  offline:
    'The link was not opened, because part of the page did not load. Check the connection and open the link again.',
});

/**
 * Opens the design in the URL, now and whenever the URL changes. The fragment is removed from
 * the URL, so that a reload restores the edited design instead of the link.
 */
export function watchShareLinks(workspace: Workspace, storage: DesignStorage): Promise<void> {
  const openDesignInUrl = async (): Promise<void> => {
    const word = encodedDesignInLink(location.hash);
    if (word === undefined) return;
    history.replaceState(history.state, '', location.pathname + location.search);
    const { notify } = workspace.session.getState();
    try {
      await openSharedDesign(workspace, storage, word);
    } catch {
      notify('error', message(linkTexts.offline));
    }
  };
  addEventListener('hashchange', () => void openDesignInUrl());
  return openDesignInUrl();
}

async function openSharedDesign(
  workspace: Workspace,
  storage: DesignStorage,
  word: string,
): Promise<void> {
  const [{ decodeShareLink }, { receiveDesign }] = await Promise.all([
    import('../../../design/share/decode-share-link.ts'),
    import('./receive-design.ts'),
  ]);
  const reading = decodeShareLink(word);
  if (!reading.ok) {
    workspace.session.getState().notify('error', reading.message);
    return;
  }
  const openDesign: Workspace['openDesign'] = isPhone()
    ? (topology) => openDesignReadOnly(workspace, topology, word)
    : workspace.openDesign;
  const name = message(linkTexts.link);
  await receiveDesign({ ...workspace, openDesign }, storage, reading.topology, { name });
}
