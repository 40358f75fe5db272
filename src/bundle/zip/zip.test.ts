import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { zipBundle, zipBundleInSteps } from './zip.ts';

const scriptFile = (path: string, content: string) =>
  ({ path, content, mode: 0o755, syntax: 'shell' }) as const;

it('gives back short and long files, and their checksum list', () => {
  const files = [scriptFile('主机/on', '😀\n'), scriptFile('install.sh', 'run it\n'.repeat(300))];
  const unpacked = Object.entries(unzipSync(zipBundle({ files })));
  expect(unpacked.map(([path, bytes]) => scriptFile(path, strFromU8(bytes)))).toEqual([
    ...files,
    expect.objectContaining({ path: 'quorate-checksums.txt' }),
  ]);
});

it('says that an entry is a regular Unix file, and gives its permissions', () => {
  const zip = Buffer.from(zipBundle({ files: [scriptFile('on', 'ab')] }));
  const listed = zip.subarray(zip.indexOf('PK\u0001\u0002'));
  expect([listed[5], listed.readUInt32LE(38) >>> 16]).toEqual([3, 0o100755]);
});

it('reports its progress, so that the page can show it and stop', () => {
  const files = ['a', 'b', 'c'].map((path) => scriptFile(path, ''));
  expect([...zipBundleInSteps({ files })]).toEqual([0, 0.25, 0.5, 0.75]);
});
