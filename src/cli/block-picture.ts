import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { pngText, withPngText } from '../format/png-text.ts';
import type { DocFile } from '../picture/files/doc-format.ts';
import type { DrawnJob } from '../picture/files/drawn/drawn-job.ts';
import { writePicture } from './canvas-view.ts';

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
  const svg = await writePicture('svg', job);
  const drawing = createHash('sha256').update(svg.content).digest('hex');
  const existing = await readFile(path).catch(() => Buffer.alloc(0));
  if (format === 'svg') {
    const isOld = !existing.equals(Buffer.from(svg.content));
    return { path, drawing, isOld, draw: async () => svg };
  }
  const draw = async (): Promise<DocFile> => {
    const { content, notes } = await writePicture('png', job);
    return { content: withPngText(Buffer.from(content), keyword, drawing), notes };
  };
  return { path, drawing, isOld: pngText(existing, keyword) !== drawing, draw };
}
