import { parseSvg } from '../../../format/svg-tree.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { DocFormat } from '../doc-format.ts';
import { drawSvg, lightOrDark } from '../draw-svg.ts';
import { PictureError } from '../painter.ts';
import { writePdf } from '../pdf/write-pdf.ts';

const texts = localizedTexts({
  unread: 'This diagram cannot be exported as a PDF. Use SVG instead.',
});

/** One page with the size of the picture. */
export const pdfFormat: DocFormat = {
  id: 'pdf',
  extension: 'pdf',
  mediaType: 'application/pdf',
  themes: ['light', 'dark'],
  scale: 3,
  async write(job) {
    const picture = parseSvg(await drawSvg({ ...job, carried: undefined }, lightOrDark(job.theme)));
    if (picture === undefined) throw new PictureError(message(texts.unread));
    const { content, notes } = await writePdf({
      ...job,
      picture,
      description: job.diagram.description,
    });
    return { content, notes: [...job.diagram.notes, ...notes] };
  },
};
