import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse, parseDocument, stringify } from 'yaml';
import { buildConfigFiles, buildDistributionFiles } from '../../../bundle/bundle.ts';
import { completeDesign } from '../../../bundle/draft/complete-design.ts';
import type { Topology } from '../../../design/model/topology.ts';
import {
  arbitraryDistributionShape,
  distributionDesign,
} from '../../../testing/designs/distribution-designs.ts';
import { importFiles } from '../../../testing/imports/imported.ts';

function exportedFiles(design: Topology): Record<string, string> {
  const { index } = completeDesign(design);
  const onHosts = buildConfigFiles(index).filter(({ path }) => path.startsWith('hosts/'));
  const files = [...onHosts, ...buildDistributionFiles(index)];
  return Object.fromEntries(files.map(({ path, content }) => [path, content]));
}

it.each(['k3s', 'rke2', 'talos', 'k0s'] as const)(
  'names no key in the exported files of %s',
  async (installer) => {
    await fc.assert(
      fc.property(arbitraryDistributionShape(installer), async (shape) => {
        // No file says that the API's name leads to a load balancer that the user sets up. So its
        // address is really lost, and is named.
        fc.pre(shape.setting !== 'company' || !['outside', 'cloud'].includes(shape.front ?? ''));
        const { topology } = await importFiles(exportedFiles(distributionDesign(shape)));
        // The import takes the subnet of k0s's VIP only if it has all addresses of the hosts.
        // Otherwise the next export has a /32.
        const losesPrefix =
          installer === 'k0s' && shape.front === 'masters' && shape.setting === 'dual stack';
        const changed = topology.checks.changedKeys?.map((key) => key.split('.').at(-1));
        expect(changed).toEqual(losesPrefix ? ['virtualIPs'] : undefined);
      }),
      { numRuns: 15 },
    );
  },
);

const unknownKey = fc.stringMatching(/^x-[a-z]{1,8}$/);
const word = fc.stringMatching(/^secret[a-z]{4}$/);
const ownKeys = { k3s: 'flannel-backend flannel-iface', rke2: 'cni profile audit-policy-file' };
const arbitrarySettings = (id: 'k3s' | 'rke2') =>
  fc.dictionary(
    fc.oneof(
      unknownKey,
      fc.constantFrom(
        ...`${ownKeys[id]} data-dir disable token node-taint node-label`.split(' '),
        ...'kubelet-arg etcd-arg kube-scheduler-arg selinux'.split(' '),
      ),
    ),
    fc.oneof(
      word,
      fc.constantFrom('none', 'cilium', true, 7),
      fc.array(
        word.map((each) => `v=${each}`),
        { minLength: 1, maxLength: 2 },
      ),
    ),
    { maxKeys: 4, noNullPrototype: true },
  );

it.each(['k3s', 'rke2'] as const)('keeps or names each key of each %s server', async (id) => {
  const pathOf = (at: number): string => `hosts/cp-${at}/etc/rancher/${id}/config.yaml`;
  const asText = (value: unknown): string => String(value).replace(/=true$/, '');
  await fc.assert(
    fc.property(
      fc.array(arbitrarySettings(id), { minLength: 2, maxLength: 3 }),
      async (servers) => {
        const { topology } = await importFiles(
          Object.fromEntries(
            servers.map((settings, at) => [
              pathOf(at),
              stringify({
                server: `https://10.0.0.100:${id === 'k3s' ? 6443 : 9345}`,
                'tls-san': ['10.0.0.100'],
                'node-ip': `10.0.0.1${at}`,
                ...settings,
              }),
            ]),
          ),
        );
        const files = exportedFiles(topology);
        const { changedKeys = [], leftOut } = topology.checks;
        for (const [at, settings] of servers.entries()) {
          const written = parse(files[pathOf(at)]!);
          const lost = Object.keys(settings).filter(
            (key) => asText(written[key]) !== asText(settings[key]),
          );
          expect(changedKeys).toEqual(expect.arrayContaining(lost));
        }
        expect(changedKeys).not.toContain('node-ip');
        expect(JSON.stringify([changedKeys, leftOut])).not.toContain('secret');
      },
    ),
    { numRuns: 20 },
  );
});

it.each([
  ['talos', 'tools/talos/masters.yaml', ['machine', 'cluster', 'cluster.apiServer']],
  ['k0s', 'tools/k0s/k0sctl.yaml', ['spec.k0s', 'spec.hosts.1', 'spec.k0s.config.spec.network']],
] as const)('names an unknown key anywhere in the files of %s', async (installer, path, places) => {
  const files = exportedFiles(distributionDesign({ installer }));
  await fc.assert(
    fc.property(fc.constantFrom(...places), unknownKey, word, async (place, key, value) => {
      const document = parseDocument(files[path]!);
      document.setIn([...place.split('.'), key], { nested: [value] });
      const design = await importFiles({ ...files, [path]: String(document) });
      expect(design.lostKeys).toEqual([`${place.replace('.1', '')}.${key}`]);
      expect(JSON.stringify(design)).not.toContain(value);
    }),
    { numRuns: 8 },
  );
});
