import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { renderMessage } from '../../design/model/message.ts';
import { encodeTopology } from '../../design/persistence/encoded-topology.ts';
import { pictureFileKind, readPictureFile } from './picture-file.ts';

const toBytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const one = topology().stacked(1).build();
const two = topology().stacked(2).build();

describe('type of a picture file', () => {
  it.each([
    ['%PDF-1.7\n', 'x', 'pdf'],
    ['<svg xmlns="http://www.w3.org/2000/svg"/>', 'x', 'svg'],
    ['\ufeff<?xml version="1.0"?>\n<!-- a -->\n<svg/>', 'x.txt', 'svg'],
    ['  <!DOCTYPE html><p>', 'x', 'html'],
    ['<html><svg/>', 'x', 'html'],
    ['= Title', 'page.adoc', 'asciidoc'],
    ['<p align="center"><svg/></p>\n```mermaid\n```', 'README.md', undefined],
    ['flowchart LR\n a["<svg>"]', 'x.mmd', undefined],
    ['{"apiVersion":"quorate/v3"}', 'x.json', undefined],
    ['', 'x', undefined],
  ])('%j named %s is %s', (text, name, kind) => {
    expect(pictureFileKind(toBytes(text), name)).toBe(kind);
  });
});

describe('designs in a page', () => {
  it('are found, each once', () => {
    const words = [one, two, one].map(encodeTopology);
    const page = words.map((word) => `<svg><metadata>${word}</metadata></svg>`).join('\n');
    const read = readPictureFile(toBytes(`<html>${page}`), 'page.html');
    expect(read).toMatchObject([
      { ok: true, topology: one },
      { ok: true, topology: two },
    ]);
  });

  it('are refused with a reason if damaged, newer or missing', () => {
    const word = encodeTopology(one);
    const said = (text: string): string => {
      const [read] = readPictureFile(toBytes(`<svg>${text}</svg>`), 'x.svg');
      return read?.ok === false ? renderMessage(read.message, 'en') : '';
    };
    expect(said(word.slice(0, -20))).toContain('damaged');
    expect(said('quorate9:abc')).toContain('newer');
    expect(said('')).toContain('does not contain a Quorate design');
  });

  it('never make it throw', async () => {
    await fc.assert(
      fc.property(
        fc.uint8Array({ maxLength: 300 }),
        fc.constantFrom('', '\x89PNG\r\n\x1a\n', '%PDF-', '<svg>', 'quorate1:'),
        (rest, start) => {
          const file = Uint8Array.from([...Buffer.from(start, 'latin1'), ...rest]);
          pictureFileKind(file, 'x');
          for (const read of readPictureFile(file, 'x')) expect(read.ok).toBe(false);
        },
      ),
    );
  });
});
