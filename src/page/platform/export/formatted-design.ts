import { base64 } from '@scure/base';
import { pageForClipboard, type PageFoot } from '../../../report/formatted-page.ts';
import type { Language, Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { PictureError } from '../../../picture/files/painter.ts';
import { pictureColours } from '../../../picture/drawn/colours.ts';
import { designLink } from './design-link.ts';
import { runJob } from '../jobs/client.ts';
import { svgToPng } from '../drawing/svg-to-png.ts';

/**
 * The design as formatted text. Its picture is a PNG, which all editors accept, at double
 * resolution.
 * @param onNote called for what the picture lacks
 * @throws PictureError if the picture cannot be drawn
 */
export async function formattedDesign(
  topology: Topology,
  language: Language,
  includeDesign: boolean,
  onNote?: (note: Message) => void,
): Promise<ReturnType<typeof pageForClipboard>> {
  const page = await runJob('documentPage', { topology, language });
  const made = await svgToPng(page.picture.svg, pictureColours.light.ground, 2);
  if (!made.ok) throw new PictureError(made.message);
  for (const note of made.notes) onNote?.(note);
  const png = `data:image/png;base64,${base64.encode(new Uint8Array(await made.png.arrayBuffer()))}`;
  return pageForClipboard(page, png, documentFooterOf(topology, language, includeDesign));
}

/** Today's date. With `includeDesign`, also a link to the design if readers can reach this page. */
export function documentFooterOf(
  topology: Topology,
  language: Language,
  includeDesign = false,
): PageFoot {
  const date = new Intl.DateTimeFormat(language === 'en' ? 'en-GB' : language, {
    dateStyle: 'long',
  }).format();
  return { date, link: includeDesign ? designLink(topology, language) : undefined };
}
