import type { Language } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { embedIframeHtml } from '../../../design/share/embed-iframe-html.ts';
import { isLocalOnlyUrl } from '../../../design/share/own-computer.ts';
import { shareLink } from '../../../design/share/share-link.ts';
import { folderAddress, pageAddress } from '../browser/page-address.ts';
import { shownTitle } from './shown-title.ts';

/** The link to a design or the code that embeds it, or why there is none. */
export function shareLinkOrEmbedCode(
  topology: Topology,
  what: 'link' | 'embed',
  language: Language,
) {
  const link = shareLink(topology, pageAddress());
  if (!link.ok) return link;
  const { url } = link;
  const word = url.slice(url.indexOf('#') + 1);
  const text =
    what === 'link'
      ? url
      : embedIframeHtml({ base: folderAddress(), word, name: shownTitle(topology, language) });
  return { ...link, text, isOnlyHere: isLocalOnlyUrl(url) };
}
