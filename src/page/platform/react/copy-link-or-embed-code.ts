import { localizedTexts, message } from '../../../design/model/message.ts';
import { writeClipboard } from '../browser/clipboard.ts';
import type { Workspace } from './workspace.tsx';

const texts = localizedTexts({
  link: 'Link copied. It contains the full design, and nothing is stored on a server.',
  embed:
    'Embed code copied. It contains only a picture, so copy it again whenever you change the design.',
  long: 'Link copied ({length} characters). Some chat and email apps truncate links over 2,000 characters. Test it after pasting, or send the design file from Export.',
  linkOnlyHere:
    'Link copied. It works only on this computer, because Quorate is running locally. To share with others, send the design file or a picture from Export.',
});

/** Copies the link to the design, or the code that embeds it. Call it directly in a handler. */
export async function copyLinkOrEmbedCode(
  { document, session, preferences }: Workspace,
  what: 'link' | 'embed',
): Promise<void> {
  const { notify, set, language } = session.getState();
  const { topology } = document.getState();
  const { drawnPicture } = preferences.getState();
  const making = import('../export/share-link-or-embed-code.ts').then(
    ({ embedCode, linkToShare }) =>
      what === 'link' ? linkToShare(topology) : embedCode(topology, language, drawnPicture),
  );
  const isCopied = await writeClipboard(
    making.then((made) => (made.ok ? made.text : Promise.reject(new Error('no link')))),
  ).then(
    () => true,
    () => false,
  );
  const made = await making;
  if (!made.ok) {
    notify('error', made.message);
    return;
  }
  if (!isCopied) {
    set({ dialog: { id: 'copy-by-hand', text: made.text } });
  } else if (made.isOnlyHere) {
    notify('warning', message(texts.linkOnlyHere));
  } else if (made.long) {
    notify('warning', message(texts.long, { length: made.text.length }));
  } else {
    notify('ok', message(texts[what]));
  }
  for (const note of made.notes ?? []) notify('warning', note);
}
