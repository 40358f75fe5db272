import { strFromU8 } from 'fflate';
import { isPng, readPngTextChunk } from '../../format/png-text.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { readEncodedTopology } from '../../design/persistence/read-encoded-topology.ts';
import type { ReadResult } from '../../design/persistence/read-document.ts';
import { extractDrawioXml } from '../drawio/drawio-file.ts';
import { wasEdited } from '../drawio/own-drawing.ts';
import { withLeftOut } from '../left-out.ts';

/** Picture and document formats that can contain a design. */
export type PictureFileKind = 'png' | 'pdf' | 'svg' | 'html' | 'asciidoc';

const texts = localizedTexts({
  nothing:
    '{file} does not contain a Quorate design. Open the design file instead. To make a picture that Quorate can open, turn on Export › Picture options › Embed the design, or add --design to quorate render.',
});

const pngKeyword = 'Quorate';
/** Maximum number of designs in one page. */
const mostDesigns = 50;

/** Returns the format of a picture file from its first bytes, or for AsciiDoc from its name. */
export function pictureFileKind(bytes: Uint8Array, name: string): PictureFileKind | undefined {
  if (isPng(bytes)) return 'png';
  const start = strFromU8(bytes.subarray(0, 4_096), true).replace(/^(?:\xef\xbb\xbf)?\s+/, '');
  if (start.slice(0, 1_024).includes('%PDF-')) return 'pdf';
  // Excludes Markdown and Mermaid files, which can also start with HTML but must be searched for
  // diagrams.
  if (/^(?:\xef\xbb\xbf)?</.test(start) && !/\.(?:md|markdown|mmd|mermaid)$/i.test(name)) {
    if (/<(?:!doctype\s+html|html)\b/i.test(start)) return 'html';
    if (/<svg\b/.test(start)) return 'svg';
  }
  return /\.(?:adoc|asciidoc)$/i.test(name) ? 'asciidoc' : undefined;
}

/**
 * Returns the designs in a picture or page, without duplicates, or a single error. Never throws.
 */
export function readPictureFile(bytes: Uint8Array, name: string): readonly ReadResult[] {
  const text = isPng(bytes) ? (readPngTextChunk(bytes, pngKeyword) ?? '') : strFromU8(bytes, true);
  // Rejoins an encoded design that is split over several comment lines.
  const joined = text.replace(/\r?\n[ \t]*(?:%%|\/\/) quorate\d+\+/g, '');
  const words = new Set(joined.match(/\bquorate\d+:[\w-]+/g));
  if (words.size === 0) {
    return [{ ok: false, message: message(texts.nothing, { file: name }), issues: [] }];
  }
  const drawing = extractDrawioXml(bytes);
  const isEdited = drawing !== undefined && wasEdited(drawing);
  const edits = isEdited ? [{ kind: 'edits', place: name } as const] : [];
  return [...words].slice(0, mostDesigns).map((word) => {
    const read = readEncodedTopology(word, name);
    return read.ok ? { ...read, topology: withLeftOut(read.topology, edits) } : read;
  });
}
