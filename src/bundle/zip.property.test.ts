import { inflateRawSync } from 'node:zlib';
import fc from 'fast-check';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import type { BundleFile } from './exporter.ts';
import { zipBundle } from './zip.ts';

const file = (content: string, host: number): BundleFile => ({
  path: `hosts/${host}/install.sh`,
  content,
  mode: 0o755,
  syntax: 'shell',
});

const piece = fc.constantFrom('', 'a', '主机\n', 'run it\n'.repeat(300), 'x'.repeat(4096));
const contents = fc.array(
  fc.array(piece, { maxLength: 4 }).map((parts) => parts.join('')),
  { minLength: 1, maxLength: 8 },
);

it('gives back files of one name, however much of their ends they share', () => {
  fc.assert(
    fc.property(contents, (texts) => {
      const zip = zipBundle({ files: texts.map(file) });
      expect(Object.values(unzipSync(zip)).map((bytes) => strFromU8(bytes))).toEqual(texts);
      // Unlike fflate, zlib checks the length of a stored block.
      const { path } = file('', texts.length - 1);
      const packed = zip.subarray(Buffer.from(zip).indexOf(path) + path.length);
      expect(inflateRawSync(packed).toString()).toBe(texts.at(-1));
    }),
  );
});
