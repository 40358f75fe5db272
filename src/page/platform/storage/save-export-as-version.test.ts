import { expect, it } from 'vitest';
import { templates } from '../../../design/model/templates/registry.ts';
import { saveExportAsVersion } from './save-export-as-version.ts';
import type { StoredVersion } from './version-storage.ts';

it('saves a version unless the last export was of the same design', async () => {
  const kept: StoredVersion[] = [];
  const versions = {
    list: async () => kept,
    add: async (version: StoredVersion) => void kept.unshift(version),
  };
  const first = templates[0]!.build();
  const second = { ...first, metadata: { ...first.metadata, name: 'second' } };
  for (const topology of [first, first, second, first])
    await saveExportAsVersion(versions, 'd', topology);
  expect(kept.map(({ origin, text }) => [origin, text.includes('"second"')])).toEqual([
    ['export', false],
    ['export', true],
    ['export', false],
  ]);
});
