import { describe, expect, it } from 'vitest';
import {
  newestFirst,
  versionsToDelete,
  versionLimits,
  type StoredVersion,
} from './version-storage.ts';

const version = (n: number, origin: StoredVersion['origin'] = 'user'): StoredVersion => ({
  id: `v${n}`,
  designId: 'd',
  name: `version ${n}`,
  note: '',
  savedAt: n,
  origin,
  text: '{}',
});
const manyVersions = (count: number, origin?: StoredVersion['origin']): StoredVersion[] =>
  Array.from({ length: count }, (_, n) => version(n, origin));

describe('the versions of a design', () => {
  it('are sorted newest first', () => {
    expect(newestFirst([version(1), version(3), version(2)]).map(({ id }) => id)).toEqual([
      'v3',
      'v2',
      'v1',
    ]);
  });

  it('are refused at the limit if saved by the user, and none is deleted', () => {
    const full = manyVersions(versionLimits.byHand);
    expect(versionsToDelete(full, version(99))).toBeUndefined();
    expect(versionsToDelete(full.slice(1), version(99))).toEqual([]);
    // A version that is restored with its own id takes no additional space.
    expect(versionsToDelete(full, version(0))).toEqual([]);
  });

  it('keep the exports, however many others are saved automatically', () => {
    const exports = manyVersions(versionLimits.automatic, 'export');
    expect(versionsToDelete(exports, version(99, 'restore'))).toEqual([]);
  });

  it('replace older ones at the limit if saved automatically', () => {
    const automatic = manyVersions(versionLimits.automatic, 'restore');
    const surplus = versionsToDelete([...manyVersions(50), ...automatic], version(99, 'restore'));
    expect(surplus?.map(({ id, origin }) => [id, origin])).toEqual([['v0', 'restore']]);
  });
});
