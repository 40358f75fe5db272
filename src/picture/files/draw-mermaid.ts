import type { InitializeConfig } from '@mermaid-js/mermaid-base';
import { localizedTexts, message } from '../../design/model/message.ts';
import { widthInWidestFont } from '../drawn/any-font.ts';
import { loadMermaid } from '../mermaid/mermaid-library.ts';
import { flattenMermaidSvg } from './flatten-mermaid-svg.ts';
import type { PaintTheme } from './grounds.ts';
import { PictureError } from './painter.ts';

const texts = localizedTexts({
  failed: 'Mermaid could not draw this diagram: {detail}',
});

/** Mermaid's flag for bold text. */
const boldStyle = 1;

/** Measures labels in the widest common font, so that they fit their shapes on every computer. */
const measurer: NonNullable<InitializeConfig['measurer']> = {
  id: 'widest',
  width: (text, { size, weight }, style) =>
    widthInWidestFont(text, { size, bold: weight >= 600 || (style & boldStyle) !== 0 }),
  metrics: ({ size }) => ({ ascent: 0.9 * size, descent: 0.2 * size, lineHeight: 1.15 * size }),
};

/**
 * Draws Mermaid text as an SVG with real text and a `viewBox`, without a background. The same text
 * and theme give the same picture, in the page and on the command line.
 * @throws PictureError
 */
export async function drawMermaid(text: string, theme: PaintTheme): Promise<string> {
  try {
    // Lines with right angles, the default, take extra room and shift the rows of the view `zones`.
    const mermaid = await loadMermaid({ theme: 'base', flowchart: { curve: 'basis' }, measurer });
    const { svg } = await mermaid.render('drawing', text);
    return flattenMermaidSvg(svg, theme);
  } catch (error) {
    const detail = error instanceof Error ? error.message : String(error);
    throw new PictureError(
      message(texts.failed, { detail: detail.replace(/\s+/g, ' ').slice(0, 200) }),
    );
  }
}
