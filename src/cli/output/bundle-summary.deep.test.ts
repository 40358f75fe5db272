import { expect, it } from 'vitest';
import { buildDesignBundle } from '../../bundle/design-bundle.ts';
import { importFiles } from '../../testing/imports/imported.ts';
import { rancherServers } from '../../testing/imports/rancher-servers.ts';
import { bundleSummary } from './bundle-summary.ts';

it('names the keys of an import that the files change, although the import is complete', async () => {
  const { topology, leftOut } = await importFiles(rancherServers('rke2', 'profile: cis'));
  expect(leftOut).toEqual([]);
  expect(bundleSummary(buildDesignBundle(topology, 'en'), topology, 'en')).toContainEqual(
    expect.stringMatching(/following keys differ between these files .*profile/),
  );
});
