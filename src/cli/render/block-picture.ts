import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { Message } from '../../design/model/message.ts';
import { readPngTextChunk, withPngText } from '../../format/png-text.ts';
import type { DrawnJob } from '../../picture/files/drawn/prepare-picture-export.ts';
import { readChecksum, withChecksum } from '../output/diagram-checksum.ts';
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
  /** Returns the new file, with the checksum that later tells whether the user has edited it. */
  readonly draw: () => Promise<{ content: string | Uint8Array; notes: readonly Message[] }>;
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
    return {
      path,
      drawing,
      isOld,
      draw: async () => ({ ...svg, content: withChecksum(svg.content, format) }),
    };
  }
  const draw: BlockPicture['draw'] = async () => {
    const { content, notes } = await renderPictureFile('png', job);
    const png = withPngText(Buffer.from(content), keyword, drawing);
    return { content: withChecksum(png, format), notes };
  };
  return { path, drawing, isOld: readPngTextChunk(existing, keyword) !== drawing, draw };
}
