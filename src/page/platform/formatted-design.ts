import { base64 } from '@scure/base';
import type { DesignPage } from '../../report/design-page.ts';
import { formattedPage } from '../../report/formatted-page.ts';
import type { Language } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { PictureError } from '../../picture/files/painter.ts';
import { pictureColours } from '../../picture/drawn/colours.ts';
import { designLink } from './design-link.ts';
import { runJob } from './jobs/client.ts';
import { svgToPng } from './svg-to-png.ts';

export interface FormattedOptions {
  readonly withLink?: boolean;
  /** The page, if it has been computed before. */
  readonly known?: DesignPage | null;
}

/**
 * The design as formatted text. Its picture is a PNG of twice the size, which all editors take.
 * @throws PictureError if the picture cannot be drawn
 */
export async function formattedDesign(
  topology: Topology,
  language: Language,
  { withLink = true, known }: FormattedOptions = {},
): Promise<ReturnType<typeof formattedPage>> {
  const page = known ?? (await runJob('documentPage', { topology, language }));
  const made = await svgToPng(page.picture.svg, pictureColours.light.ground, 2);
  if (!made.ok) throw new PictureError(made.message);
  const png = `data:image/png;base64,${base64.encode(new Uint8Array(await made.png.arrayBuffer()))}`;
  const date = new Intl.DateTimeFormat(language === 'en' ? 'en-GB' : language, {
    dateStyle: 'long',
  }).format();
  return formattedPage(page, png, {
    date,
    link: withLink ? designLink(topology, language) : undefined,
  });
}
