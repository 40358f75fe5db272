import type { DocFormat } from '../doc-format.ts';
import { drawSvg } from '../draw-svg.ts';
import { inAsciiMarkup } from '../../../format/svg-element.ts';

export const svgFormat: DocFormat = {
  id: 'svg',
  extension: 'svg',
  mediaType: 'image/svg+xml',
  themes: ['light', 'dark', 'both'],
  write: async (job) => ({
    content: inAsciiMarkup(await drawSvg(job, job.theme)),
    notes: job.diagram.notes,
  }),
};
