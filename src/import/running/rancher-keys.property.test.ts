import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { buildDistributionFiles } from '../../bundle/bundle.ts';
import { completeDesign } from '../../bundle/draft/complete-design.ts';
import type { Topology } from '../../design/model/topology.ts';
import { chooseInstaller } from '../../testing/designs/distribution-designs.ts';
import { importFiles } from '../../testing/imports/imported.ts';
import { rancherServers } from '../../testing/imports/rancher-servers.ts';
import { compareRunning } from '../open/compare-running.ts';

const ofBoth = {
  'cluster-dns': '10.43.0.53',
  'disable-cloud-controller': true,
  'disable-kube-proxy': true,
  'egress-selector-mode': 'cluster',
  'embedded-registry': true,
};
const shared = {
  k3s: {
    ...ofBoth,
    disable: ['servicelb', 'traefik'],
    'disable-network-policy': true,
    'flannel-backend': 'none',
    'flannel-ipv6-masq': true,
  },
  rke2: { ...ofBoth, disable: ['rke2-ingress-nginx'], 'enable-servicelb': true },
};
const secrets = 'token: hunter2\netcd-s3-secret-key: hunter2\nkubelet-arg: [x=hunter2]';

const exportedFiles = (design: Topology): Record<string, string> =>
  Object.fromEntries(
    buildDistributionFiles(completeDesign(design).index).map(({ path, content }) => [
      path,
      content,
    ]),
  );

async function differences(design: Topology, files: Record<string, string>): Promise<string[]> {
  const given = Object.entries(files).map(([file, text]) => ({ file, text }));
  const result = await compareRunning(design, given);
  if (!result.ok) throw new Error('Nothing was compared.');
  expect(JSON.stringify([result.differences, result.notes])).not.toContain('hunter2');
  expect(result.notCompared).toEqual([]);
  return result.differences.map(({ host, setting }) => `${host} ${setting}`);
}

describe.each(['k3s', 'rke2'] as const)('a running cluster of %s', (id) => {
  const entries: [string, unknown][] = Object.entries(shared[id]);
  const config = `etc/rancher/${id}/config.yaml`;
  const asLines = (some: readonly [string, unknown][]): string =>
    some.length === 0 ? '' : stringify(Object.fromEntries(some));
  /** The first `split` keys are in config.yaml, and the others in config.yaml.d. */
  const clusters = fc.tuple(fc.shuffledSubarray(entries), fc.nat(4)).map(([keys, split]) => ({
    keys: Object.fromEntries(keys),
    files: rancherServers(
      id,
      asLines(keys.slice(0, split)),
      `${asLines(keys.slice(split))}${secrets}`,
    ),
  }));

  it('exports exactly its shared values, also after a switch of the installer and back', async () => {
    await fc.assert(
      fc.property(clusters, async ({ keys, files }) => {
        const { topology, leftOut } = await importFiles(files);
        expect(leftOut).toEqual([]);
        expect(JSON.stringify(topology)).not.toContain('hunter2');
        const written = Object.entries(parse(exportedFiles(topology)[`hosts/cp-2/${config}`]!));
        expect(Object.fromEntries(written.filter(([key]) => key in shared[id]))).toEqual(keys);
        const switched = chooseInstaller(id === 'k3s' ? 'rke2' : 'k3s', topology);
        expect(Object.values(exportedFiles(switched)).join()).not.toMatch(
          /servicelb|ingress-nginx/,
        );
        expect(exportedFiles(chooseInstaller(id, switched))).toEqual(exportedFiles(topology));
      }),
      { numRuns: 12 },
    );
  });

  it('equals its files and its export, but not after an edit of one file', async () => {
    const edits = fc.constantFrom(
      'cluster-cidr: 10.99.0.0/16',
      'tls-san: [other.test]',
      'cluster-dns: 10.43.0.99',
      'bind-address: 127.0.0.1',
      'kube-apiserver-arg: [event-ttl=9h]',
    );
    await fc.assert(
      fc.property(clusters, edits, async ({ files }, edit) => {
        const { topology } = await importFiles(files);
        expect(await differences(topology, files)).toEqual([]);
        expect(await differences(topology, exportedFiles(topology))).toEqual([]);
        const edited = { ...files, [`cp-3/${config}.d/z.yaml`]: `${edit}\n` };
        expect(await differences(topology, edited)).toEqual([`cp-3 ${edit.split(':')[0]}`]);
      }),
      { numRuns: 8 },
    );
  });
});
