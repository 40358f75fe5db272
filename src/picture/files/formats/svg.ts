import type { DocFormat } from '../doc-format.ts';
import { drawSvg } from '../draw-svg.ts';
import { escapeNonAscii } from '../../../format/svg-element.ts';

export const svgFormat: DocFormat = {
  id: 'svg',
  extension: 'svg',
  mediaType: 'image/svg+xml',
  themes: ['light', 'dark', 'both'],
  write: async (job) => ({
    content: escapeNonAscii(await drawSvg(job, job.theme)),
    notes: job.diagram.notes,
  }),
};
