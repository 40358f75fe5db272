import { expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { distributionDesign } from '../../testing/designs/distribution-designs.ts';
import { buildBundle } from '../bundle.ts';
import { withOnlyPlaceholders } from '../../testing/designs/placeholders.ts';

function textOf(design: Topology, name: RegExp): string {
  const { files } = buildBundle(design, { language: 'en' });
  return files.flatMap(({ path, content }) => (name.test(path) ? content : [])).join('\n');
}

it.each([
  ['wireguard-native', 'plain', ['51820']],
  ['wireguard-native', 'dual stack', ['51820', '51821']],
  ['host-gw', 'plain', []],
] as const)('names the ports of Flannel with %s (%s)', (value, setting, ports) => {
  const base = distributionDesign({ installer: 'k3s', setting });
  const serverKeys = [{ name: 'flannel-backend', value }];
  for (const podNetwork of ['', 'flannel']) {
    const design = {
      ...base,
      cluster: { ...base.cluster, podNetwork },
      checks: { ...base.checks, running: true, serverKeys },
    };
    for (const name of [/^README/, /firewall\.csv$/])
      expect([...new Set(textOf(design, name).match(/\b(?:8472|5182\d)\b/g))].toSorted()).toEqual(
        ports,
      );
  }
});

it('gives the schedule of snapshots as a default, and lists them before a restore', () => {
  const readme = textOf(distributionDesign({ installer: 'k3s' }), /^README/);
  expect(readme).toMatch(/By default, .*twice a day/);
  expect(readme).toMatch(/`k3s etcd-snapshot list`.*stop every server/);
});

it('says when the README of the config files lacks the step for the tokens', () => {
  const design = distributionDesign({ installer: 'k3s' });
  const hosts = design.hosts.map((host) => ({ ...host, interface: 'eth0' }));
  expect(textOf(withOnlyPlaceholders({ ...design, hosts }, ['eth0']), /^README/)).toContain(
    'has no step for getting the tokens',
  );
  expect(textOf(design, /^README/)).not.toContain('has no step for getting the tokens');
});
