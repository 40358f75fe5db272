import {
  escapeNonAscii,
  svgElement,
  svgMarkup,
  type SvgElement,
} from '../../../format/svg-element.ts';
import { withPngDensity, withPngText } from '../../../format/png-text.ts';
import { descriptionOf } from '../../drawn/draw-picture.ts';
import { pictureColours } from '../../drawn/colours.ts';
import type { DocFile } from '../doc-format.ts';
import { lightOrDark } from '../draw-svg.ts';
import { pngKeyword } from '../formats/png.ts';
import { htmlPage } from '../html-page.ts';
import { writePdf } from '../pdf/write-pdf.ts';
import { pixelScale } from '../pixel-scale.ts';
import { writeDrawio } from './drawio.ts';
import type { DrawnJob } from './prepare-picture-export.ts';

/** Formats that contain the picture. */
export const drawnFormats = ['svg', 'png', 'pdf', 'html', 'drawio'] as const;
export type DrawnFormat = (typeof drawnFormats)[number];

/**
 * Writes a design as drawn on the canvas, with notes about everything that was left out.
 * @throws PictureError if the picture cannot be drawn
 */
export async function exportPictureAs(format: DrawnFormat, job: DrawnJob): Promise<DocFile> {
  const { content, notes } = await writers[format](job);
  return { content, notes: [...job.notes, ...notes] };
}

const writers: Readonly<Record<DrawnFormat, (job: DrawnJob) => Promise<DocFile>>> = {
  svg: async (job) => ({
    content: escapeNonAscii(svgMarkup(withDesignMetadata(job.draw(job.theme), job))),
    notes: [],
  }),
  png: writePng,
  drawio: async (job) => ({ content: writeDrawio(job), notes: [] }),
  pdf: (job) => {
    const picture = job.draw(lightOrDark(job.theme));
    return writePdf({ ...job, picture, description: descriptionOf(picture) });
  },
  html: async (job) => ({
    content: htmlPage({
      ...job,
      grounds: { light: pictureColours.light.ground, dark: pictureColours.dark.ground },
      svg: svgMarkup(job.draw(job.theme)),
      carried: job.carried?.word,
      notes: [],
    }),
    notes: [],
  }),
};

/**
 * Appends the encoded design as `<metadata>`. It comes last, so that the SVG source stays readable.
 */
function withDesignMetadata(picture: SvgElement, { carried }: DrawnJob): SvgElement {
  if (carried === undefined) return picture;
  const design = svgElement('metadata', {}, carried.word);
  return { ...picture, children: [...picture.children, design] };
}

const usualPngScale = 2;

async function writePng(job: DrawnJob): Promise<DocFile> {
  const theme = lightOrDark(job.theme);
  const svg = svgMarkup(job.draw(theme));
  const { scale, notes } = pixelScale(svg, job.scale ?? usualPngScale);
  const painted = await job.painter.png(svg, pictureColours[theme].ground, scale);
  const png = withPngDensity(painted.bytes, scale);
  return {
    content: job.carried === undefined ? png : withPngText(png, pngKeyword, job.carried.word),
    notes: [...notes, ...painted.notes],
  };
}
