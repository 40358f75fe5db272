import { inLanguage, type Language, type Localized } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { isLocalOnlyUrl } from '../../../design/share/own-computer.ts';
import { shareLink } from '../../../design/share/share-link.ts';
import { pageAddress } from '../browser/page-address.ts';

const openDesign: Localized = { en: 'Open this design in Quorate' };

/**
 * An “Open this design in Quorate” link for an exported document. Undefined if the page runs on the
 * user's own computer or no share link can be made.
 */
export function designLink(
  topology: Topology,
  language: Language,
): { readonly label: string; readonly url: string } | undefined {
  if (isLocalOnlyUrl(pageAddress())) return undefined;
  const link = shareLink(topology, pageAddress());
  return link.ok ? { label: inLanguage(openDesign, language), url: link.url } : undefined;
}
