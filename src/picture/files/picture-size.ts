export interface PictureSize {
  readonly width: number;
  readonly height: number;
}

/** Pixel limits. Beyond them, browsers reject or empty a canvas, and viewers reject the file. */
const largestSide = 8_192;
const largestArea = 64_000_000;

/** The size of an SVG from its `viewBox`. Undefined if it has none. */
export function svgSize(svg: string): PictureSize | undefined {
  const [, box] = /<svg\b[^>]*?\sviewBox="([^"]*)"/.exec(svg) ?? [];
  const [, , width, height] = (box ?? '')
    .trim()
    .split(/[\s,]+/)
    .map(Number);
  return width !== undefined && height !== undefined && width > 0 && height > 0
    ? { width, height }
    : undefined;
}

/**
 * The requested pixels per unit, or fewer if the picture would be too large to show.
 * @param most pixels of the whole picture
 */
export function fittingScale(
  { width, height }: PictureSize,
  wanted: number,
  most = largestArea,
): number {
  return Math.min(
    wanted,
    largestSide / Math.max(width, height),
    Math.sqrt(most / (width * height)),
  );
}
