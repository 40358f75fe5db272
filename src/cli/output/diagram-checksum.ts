/**
 * The checksum in the files of `render -o` and in the pictures of marked blocks. It proves that
 * Quorate wrote a file and that nobody has edited it since, and tells nothing about the design.
 */
import { createHash } from 'node:crypto';
import { isPng, withPngText } from '../../format/png-text.ts';
import type { FileFormat } from '../../picture/files/registry.ts';
import type { OutputFile } from './write-output.ts';

type Content = OutputFile['content'];

const word = 'quorate-checksum:([\\da-f]{16})';

/** Each form in which `withChecksum` stores the checksum. */
const storedForms = [
  `^(?:%%|%|//) ${word}\\n`,
  `^<!-- ${word} -->\\n`,
  `^\\n\\[//\\]: # "${word}"\\n`,
  `\\0{3}[^]iTXtChecksum\\0{5}${word}[^]{4}`,
].map((form) => new RegExp(form, 'm'));

/** Adds the checksum of `content` as a comment that its format never shows. CSV has no comments. */
export function withChecksum(content: Content, format: FileFormat | 'csv'): Content {
  const mark = `quorate-checksum:${checksumOf(bytesAsText(content))}`;
  const append = (comment: string): string => `${content.toString()}${comment}\n`;
  switch (format) {
    case 'csv':
      return content;
    case 'mermaid':
      return append(`%% ${mark}`);
    case 'asciidoc':
      return append(`// ${mark}`);
    // An unused link definition, because MDX rejects HTML comments, and Hugo warns of them.
    case 'markdown':
    case 'hugo':
      return append(`\n[//]: # "${mark}"`);
    case 'svg':
    case 'html':
    case 'drawio':
      return append(`<!-- ${mark} -->`);
    case 'png':
      return withPngText(Buffer.from(content), 'Checksum', mark);
    case 'pdf': {
      // Inserted after all objects, so that their offsets stay valid.
      const bytes = Buffer.from(content);
      const end = bytes.lastIndexOf('startxref');
      return Buffer.concat([
        bytes.subarray(0, end),
        Buffer.from(`% ${mark}\n`),
        bytes.subarray(end),
      ]);
    }
  }
}

export interface ChecksumReading {
  /** `edited`: the file has a checksum, but it does not match. `unknown`: it has none. */
  readonly state: 'unedited' | 'edited' | 'unknown';
  /** The file without its checksum, and with LF line ends if it is a text. */
  readonly rest: Buffer;
}

export function readChecksum(content: Content): ChecksumReading {
  const text = bytesAsText(content);
  const found = storedForms.map((form) => form.exec(text)).find((match) => match !== null);
  if (found === undefined) return { state: 'unknown', rest: Buffer.from(text, 'latin1') };
  const rest = text.slice(0, found.index) + text.slice(found.index + found[0].length);
  return {
    state: checksumOf(rest) === found[1] ? 'unedited' : 'edited',
    rest: Buffer.from(rest, 'latin1'),
  };
}

/** One character for each byte. A text gets LF line ends, because Git for Windows changes them. */
function bytesAsText(content: Content): string {
  const bytes = Buffer.from(content);
  const text = bytes.toString('latin1');
  return isPng(bytes) || text.startsWith('%PDF-') ? text : text.replaceAll('\r\n', '\n');
}

function checksumOf(text: string): string {
  return createHash('sha256').update(text, 'latin1').digest('hex').slice(0, 16);
}
