import { strFromU8, strToU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { writeZip } from './zip-file.ts';

const content = {
  parts: [strToU8('a'), strToU8('b')],
  isDeflated: false,
  size: 2,
  checksum: 0x9e_83_48_6d,
};

it.each([0, 2, 65_535, 65_537])('lists all of %i entries', (count) => {
  const paths = Array.from({ length: count }, (_, at) => `主机/${at}`);
  const files = unzipSync(writeZip(paths.map((path) => ({ path, mode: 0o644, content }))));
  expect(Object.keys(files).join(' ')).toBe(paths.join(' '));
  expect(Object.values(files).every((bytes) => strFromU8(bytes) === 'ab')).toBe(true);
});

it('says that an entry is a regular Unix file, and gives its permissions', () => {
  const zip = Buffer.from(writeZip([{ path: 'on', mode: 0o755, content }]));
  const listed = zip.subarray(zip.indexOf('PK\u0001\u0002'));
  expect([listed[5], listed.readUInt32LE(38) >>> 16]).toEqual([3, 0o100755]);
});
