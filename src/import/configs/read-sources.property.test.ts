import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { importClusters } from './read-configs.ts';
import { readSources, withoutRepeatedHostsFiles } from './read-sources.ts';

const members = [1, 2, 3];
const hostsFile = `127.0.0.1 localhost\n${[1, 2].flatMap((cluster) => members.map((n) => `10.${cluster}.0.${n} c${cluster}-master-${n}\n`)).join('')}`;

const haproxyOf = (cluster: number) => ({
  file: `c${cluster}/lb/haproxy.cfg`,
  text: `listen api\n  bind *:6443\n  mode tcp\n${members.map((n) => `  server 10.${cluster}.0.${n} 10.${cluster}.0.${n}:6443 check\n`).join('')}`,
});

it('takes the facts of identical hosts files once', async () => {
  const files = members.map((n) => ({ file: `m${n}/etc/hosts`, text: hostsFile }));
  const other = { file: 'm4/etc/hosts', text: `${hostsFile}10.3.0.1 registry\n` };
  const sources = withoutRepeatedHostsFiles(await readSources([...files, other], undefined));
  expect(sources.map(({ file }) => file)).toEqual(['m1/etc/hosts', 'm4/etc/hosts']);
});

it('imports identical hosts files like those that differ in a blank line', async () => {
  const places = [1, 2].flatMap((cluster) => members.map((n) => `c${cluster}/m${n}/etc/hosts`));
  await fc.assert(
    fc.asyncProperty(
      fc.shuffledSubarray(places, { minLength: 2 }),
      fc.subarray([1, 2], { minLength: 1 }),
      async (paths, clusters) => {
        const designsOf = async (textAt: (at: number) => string) => {
          const copies = paths.map((file, at) => ({ file, text: textAt(at) }));
          const found = await importClusters([...clusters.map(haproxyOf), ...copies]);
          return found.map(({ result }) => result.ok && result.design.topology);
        };
        const designs = await designsOf(() => hostsFile);
        expect(designs.filter(Boolean)).toHaveLength(clusters.length);
        expect(designs).toEqual(await designsOf((at) => hostsFile + '\n'.repeat(at)));
      },
    ),
  );
});
