import { languages, message, type Language, type Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { embedIframeHtml } from '../../../design/share/embed-iframe-html.ts';
import { isLocalOnlyUrl } from '../../../design/share/own-computer.ts';
import { longestLink, shareLink } from '../../../design/share/share-link.ts';
import { loadTranslations } from '../../../locales/load-translations.ts';
import type { Preferences } from '../../store/preferences-store.ts';
import { folderAddress, pageAddress } from '../browser/page-address.ts';
import { embedTitle, encodeSnapshot } from '../embed/encode-snapshot.ts';
import { runJob } from '../jobs/client.ts';

const tooLong = {
  en: 'The picture is too large for embed code. Download it, and add the file to your page.',
};

/** A link or embed code to copy, or why there is none. */
export type TextToShare =
  | {
      readonly ok: true;
      readonly text: string;
      readonly long?: boolean;
      readonly isOnlyHere?: boolean;
      readonly notes?: readonly Message[];
    }
  | { readonly ok: false; readonly message: Message };

export function linkToShare(topology: Topology): TextToShare {
  const link = shareLink(topology, pageAddress());
  return link.ok ? { ...link, text: link.url, isOnlyHere: isLocalOnlyUrl(link.url) } : link;
}

/** The HTML of a frame with the picture of a design. It does not include the design. */
export async function embedCode(
  topology: Topology,
  language: Language,
  { theme, ...parts }: Preferences['drawnPicture'],
): Promise<TextToShare> {
  const [assessment] = await Promise.all([
    runJob('assess', { topology, revision: 0 }),
    ...languages.map(loadTranslations),
  ]);
  const word = encodeSnapshot(topology, assessment, parts);
  if (word.length > longestLink) return { ok: false, message: message(tooLong) };
  const name = embedTitle(topology, language, parts);
  const isDark = theme === 'dark';
  return { ok: true, text: embedIframeHtml({ base: folderAddress(), word, name, isDark }) };
}
