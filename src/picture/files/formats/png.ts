import { withPngDensity, withPngText } from '../../../format/png-text.ts';
import type { DocFormat } from '../doc-format.ts';
import { drawSvg, lightOrDark } from '../draw-svg.ts';
import { grounds } from '../grounds.ts';
import { pixelScale } from '../pixel-scale.ts';

/** The keyword of the PNG text chunk that holds the design. */
export const pngKeyword = 'Quorate';

const defaultScale = 2;

export const pngFormat: DocFormat = {
  id: 'png',
  extension: 'png',
  mediaType: 'image/png',
  themes: ['light', 'dark'],
  scale: defaultScale,
  async write(job) {
    const theme = lightOrDark(job.theme);
    const svg = await drawSvg({ ...job, carried: undefined }, theme);
    const { scale, notes } = pixelScale(svg, job.scale ?? defaultScale);
    const painted = await job.painter.png(svg, grounds[theme], scale);
    const png = withPngDensity(painted.bytes, scale);
    const content =
      job.carried === undefined ? png : withPngText(png, pngKeyword, job.carried.word);
    return { content, notes: [...job.diagram.notes, ...notes, ...painted.notes] };
  },
};
