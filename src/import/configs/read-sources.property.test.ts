import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { importFiles } from '../../testing/imports/imported.ts';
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

it('marks each node whose copy of the hosts file sends it to one master', async () => {
  const text = '127.0.0.1 localhost\n10.0.0.12 api.corp.lan\n';
  const { topology } = await importFiles({
    inventory:
      '[kube_control_plane]\nm1 ip=10.0.0.11\nm2 ip=10.0.0.12\n[kube_node]\nw1 ip=10.0.0.21\nw2 ip=10.0.0.22\n',
    'all.yml':
      'kube_vip_enabled: true\nkube_vip_address: 10.0.0.100\napiserver_loadbalancer_domain_name: api.corp.lan\n',
    'w1/etc/hosts': text,
    'w2/etc/hosts': text,
  });
  const places = topology.hosts.flatMap(({ faults = [] }) => faults.map(({ place }) => place));
  expect(places).toEqual(['w1/etc/hosts:2', 'w2/etc/hosts:2']);
});
