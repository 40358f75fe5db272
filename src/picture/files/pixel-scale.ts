import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { fittingScale, svgSize } from './picture-size.ts';

const texts = localizedTexts({
  smaller:
    'The picture would be too large at {asked}×, so it is drawn at {scale}×. SVG stays sharp at any size.',
});

/**
 * Returns the pixels per unit for an SVG, reduced if necessary, with a note about the reduction.
 * @param most maximum number of pixels, if the format has a lower limit
 */
export function pixelScale(
  svg: string,
  asked: number,
  most?: number,
): { readonly scale: number; readonly notes: readonly Message[] } {
  const size = svgSize(svg);
  const scale = size === undefined ? asked : fittingScale(size, asked, most);
  if (scale >= asked) return { scale: asked, notes: [] };
  return { scale, notes: [message(texts.smaller, { asked, scale: scale.toFixed(1) })] };
}
