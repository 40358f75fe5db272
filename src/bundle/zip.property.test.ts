import { gzipSync, inflateRawSync } from 'node:zlib';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { BundleFile } from './exporter.ts';
import { zipBundle } from './zip.ts';

const file = (host: number, start: string, text: string, isSplit = true): BundleFile => ({
  path: `hosts/主机-${host}/install.sh`,
  content: start + text,
  ...(isSplit && { parts: { start, end: { text } } }),
  mode: 0o755,
  syntax: 'shell',
});

/** Reads one entry after the other. Unlike fflate, zlib checks the length of a stored block. */
function unpacked(bytes: Uint8Array): { path: string; content: string }[] {
  const zip = Buffer.from(bytes);
  const entries = [];
  for (let at = 0; zip.readUInt32LE(at) === 0x04_03_4b_50;) {
    const start = at + 30 + zip.readUInt16LE(at + 26);
    const packed = zip.subarray(start, start + zip.readUInt32LE(at + 18));
    const content = zip.readUInt16LE(at + 8) === 0 ? packed : inflateRawSync(packed);
    const checksum = gzipSync(content).subarray(-8).readUInt32LE();
    expect([zip.readUInt32LE(at + 14), zip.readUInt32LE(at + 22)]).toEqual([
      checksum,
      content.length,
    ]);
    entries.push({ path: zip.toString('utf8', at + 30, start), content: content.toString() });
    at = start + packed.length;
  }
  return entries;
}

const plain = (files: readonly BundleFile[]) =>
  files.map(({ path, content }) => ({ path, content }));

const piece = fc.constantFrom('', 'a', '主机😀\n', 'run it\n'.repeat(300), 'x'.repeat(40_000));
const text = fc.array(piece, { maxLength: 3 }).map((parts) => parts.join(''));

it('gives back files, however much of their ends they share', () => {
  fc.assert(
    fc.property(fc.array(fc.tuple(text, text, fc.boolean()), { maxLength: 6 }), (all) => {
      const files = all.map((each, host) => file(host, ...each));
      expect(unpacked(zipBundle({ files }))).toEqual(plain(files));
    }),
  );
});

it('compresses the end that thousands of hosts share', () => {
  const end = 'run it\n'.repeat(300);
  const files = Array.from({ length: 3001 }, (_, host) =>
    file(host, `host=${host}\n`, host === 0 ? `${end}only here\n` : end),
  );
  const zip = zipBundle({ files });
  expect(unpacked(zip)).toEqual(plain(files));
  expect(zip.length).toBeLessThan((files.length * end.length) / 5);
});
