import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { readPngTextChunk, withPngText } from '../../format/png-text.ts';
import type { DocFile } from '../../picture/files/doc-format.ts';
import type { DrawnJob } from '../../picture/files/drawn/prepare-picture-export.ts';
import { readChecksum } from '../output/diagram-checksum.ts';
import { renderPictureFile } from './canvas-view.ts';
import { escapeNonAscii, svgMarkup } from '../../format/svg-element.ts';

export const pictureFormats = ['svg', 'png'] as const;

/** The picture file of a `<!-- quorate: … -->` block in a page. */
export interface BlockPicture {
  readonly path: string;
  /** The SHA-256 of the picture's SVG markup, and of the design if the picture includes it. */
  readonly drawing: string;
  /** Whether the file is missing or shows something else. */
  readonly isOld: boolean;
  readonly draw: () => Promise<DocFile>;
}

const keyword = 'Drawing';

/**
 * Checks whether the picture file at `path` is out of date. A PNG's pixels depend on the installed
 * fonts, so only the hash of the drawing, which the PNG stores, is compared.
 */
export async function pictureFileStatus(
  path: string,
  format: (typeof pictureFormats)[number],
  job: DrawnJob,
): Promise<BlockPicture> {
  const drawing = createHash('sha256')
    .update(svgMarkup(job.draw(job.theme)))
    .update(job.carried?.word ?? '')
    .digest('hex');
  const existing = await readFile(path).catch(() => Buffer.alloc(0));
  if (format === 'svg') {
    const svg = await renderPictureFile('svg', job);
    const isOld = escapeNonAscii(readChecksum(existing).rest.toString()) !== svg.content;
    return { path, drawing, isOld, draw: async () => svg };
  }
  const draw = async (): Promise<DocFile> => {
    const { content, notes } = await renderPictureFile('png', job);
    return { content: withPngText(Buffer.from(content), keyword, drawing), notes };
  };
  return { path, drawing, isOld: readPngTextChunk(existing, keyword) !== drawing, draw };
}
