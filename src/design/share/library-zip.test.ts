import * as fc from 'fast-check';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { zipWithFalseSize } from '../../testing/imports/zip-with-false-size.ts';
import {
  libraryLimits,
  readLibraryZip,
  writeLibraryZip,
  type LibraryVersion,
} from './library-zip.ts';

const design = (n: number, name = `design ${n}`) => ({
  id: `id-${n}`,
  name,
  savedAt: 1_700_000_000_000 + n,
  text: `{"n": ${n}}`,
  versions: [] as LibraryVersion[],
});

function errorText(bytes: Uint8Array): string {
  const result = readLibraryZip(bytes, 'a.zip');
  return result.ok ? '' : result.message.text.en;
}

describe('exporting many designs as one zip', () => {
  it('restores them unchanged, whatever their names', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.string({ unit: 'grapheme', maxLength: 30 }), { minLength: 1 }),
        (names) => {
          const designs = names.map((name, n) => design(n, name));
          const result = readLibraryZip(writeLibraryZip(designs), 'a.zip');
          const entries = result.ok ? result.entries : [];
          const told = entries.map(({ id, savedAt, text }) => ({ id, savedAt, text }));
          expect(told.toSorted((a, b) => Number(a.savedAt) - Number(b.savedAt))).toEqual(
            designs.map(({ id, savedAt, text }) => ({ id, savedAt, text })),
          );
        },
      ),
    );
  });

  it('includes their versions', () => {
    const version = (n: number): LibraryVersion => ({
      id: `v-${n}`,
      name: `before {{${n}}}`,
      note: 'a\nb',
      savedAt: n,
      origin: n === 1 ? 'user' : 'restore',
      text: `{"v": ${n}}`,
    });
    const designs = [
      { ...design(1, 'same'), versions: [version(1), version(2)] },
      design(2),
      { ...design(3, 'same'), versions: [version(3)] },
    ];
    const result = readLibraryZip(writeLibraryZip(designs), 'a.zip');
    const versions = result.ok && result.entries.map((entry) => [entry.id, entry.versions]);
    expect(versions).toEqual(designs.map((each) => [each.id, each.versions]));
  });

  it('contains only files with safe paths', () => {
    const names = ['../../etc/passwd', 'a/b', 'a\\b', '.hidden', 'same', 'same'];
    const files = Object.keys(unzipSync(writeLibraryZip(names.map((name, n) => design(n, name)))));
    expect(files).toHaveLength(names.length + 1);
    for (const file of files) expect(file).toMatch(/^[^./\\][^/\\]*\.json$/);
  });

  it('gives the same bytes again', () => {
    expect(writeLibraryZip([design(1)])).toEqual(writeLibraryZip([design(1)]));
  });
});

describe('a zip from another source', () => {
  it('is read without an index, folder by folder, without macOS files', () => {
    const bytes = zipSync({
      'mine/a.topology.json': strToU8('{}'),
      'topology.json': strToU8('[]'),
      '__MACOSX/mine/._a.topology.json': strToU8('x'),
      'README.md': strToU8('x'),
    });
    const result = readLibraryZip(bytes, 'a.zip');
    expect(result).toMatchObject({
      ok: true,
      entries: [
        { file: 'mine/a.topology.json', text: '{}', id: undefined, versions: [] },
        { file: 'topology.json', text: '[]', savedAt: undefined },
      ],
    });
  });

  it.each([
    ['{', undefined],
    ['null', undefined],
    [
      '{"designs": [null, 3, {"file": "topology.json", "id": "../x", "savedAt": "now"}]}',
      undefined,
    ],
    ['{"designs": [{"file": "topology.json", "id": "ok", "savedAt": -1}]}', 'ok'],
  ])('has an index that is used as far as it is valid: %s', (list, id) => {
    const bytes = zipSync({
      'topology.json': strToU8('{}'),
      'quorate-library.json': strToU8(list),
    });
    const result = readLibraryZip(bytes, 'a.zip');
    expect(result.ok && result.entries).toEqual([
      { file: 'topology.json', text: '{}', id, savedAt: undefined, versions: [] },
    ]);
  });

  it('is refused if it is not a zip, truncated, or without a design', () => {
    expect(errorText(strToU8('hello'))).toContain('not a valid zip');
    const whole = writeLibraryZip([design(1), design(2)]);
    expect(errorText(whole.slice(0, whole.length - 30))).toContain('not a valid zip');
    expect(errorText(zipSync({ 'a.txt': strToU8('a') }))).toContain('does not contain any designs');
  });

  it('is refused before unpacking if it is too large', () => {
    const many = Object.fromEntries(
      Array.from({ length: libraryLimits.designs + 1 }, (_, n) => [
        `${n}.topology.json`,
        new Uint8Array(),
      ]),
    );
    expect(errorText(zipSync(many))).toContain('more than {designs} designs');
    const large = new Uint8Array(libraryLimits.designBytes + 1);
    expect(errorText(zipSync({ 'topology.json': large }, { level: 1 }))).toContain('{one} MB');
  });

  it('is unpacked only up to the limit, even if it claims a small size', () => {
    const large = new Uint8Array(libraryLimits.designBytes + 1);
    expect(errorText(zipWithFalseSize({ 'topology.json': large }))).toContain('{one} MB');
  });

  it('never throws, for any bytes', async () => {
    const whole = writeLibraryZip([design(1)]);
    await fc.assert(
      fc.property(fc.nat(whole.length - 1), fc.integer({ min: 0, max: 255 }), (at, byte) => {
        const bytes = whole.slice();
        bytes[at] = byte;
        expect(typeof readLibraryZip(bytes, 'a.zip').ok).toBe('boolean');
      }),
    );
  });
});
