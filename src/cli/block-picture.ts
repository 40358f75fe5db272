import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { pngText, withPngText } from '../format/png-text.ts';
import type { DocFile } from '../picture/files/doc-format.ts';
import type { DrawnJob } from '../picture/files/drawn/drawn-job.ts';
import { writePicture } from './canvas-view.ts';
import { inAsciiMarkup, svgMarkup } from '../format/svg-element.ts';

export const pictureFormats = ['svg', 'png'] as const;

/** The file that a marked block shows. */
export interface BlockPicture {
  readonly path: string;
  /** Equal for equal pictures. */
  readonly drawing: string;
  /** Whether the file is missing or shows something else. */
  readonly isOld: boolean;
  readonly draw: () => Promise<DocFile>;
}

const keyword = 'Drawing';

/**
 * Compares a picture with its file. The pixels of a PNG depend on the fonts of the machine, so a PNG
 * carries the hash of its drawing, and only the hash is compared.
 */
export async function blockPicture(
  path: string,
  format: (typeof pictureFormats)[number],
  job: DrawnJob,
): Promise<BlockPicture> {
  const drawing = createHash('sha256')
    .update(svgMarkup(job.draw(job.theme)))
    .digest('hex');
  const existing = await readFile(path).catch(() => Buffer.alloc(0));
  if (format === 'svg') {
    const svg = await writePicture('svg', job);
    // Git changes the line ends on Windows.
    const isOld = inAsciiMarkup(existing.toString().replaceAll('\r\n', '\n')) !== svg.content;
    return { path, drawing, isOld, draw: async () => svg };
  }
  const draw = async (): Promise<DocFile> => {
    const { content, notes } = await writePicture('png', job);
    return { content: withPngText(Buffer.from(content), keyword, drawing), notes };
  };
  return { path, drawing, isOld: pngText(existing, keyword) !== drawing, draw };
}
