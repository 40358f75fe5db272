import { expect, it } from 'vitest';
import { buildDesignBundle } from '../../../bundle/design-bundle.ts';
import { templates } from '../../../design/model/templates/registry.ts';
import { baseName, fileGroups, pathToShow } from './file-groups.ts';
import { findPlaceholders } from './find-placeholders.ts';

const template = templates.find(({ id }) => id === 'stacked-3-zones')!;
const bundle = buildDesignBundle(template.build(), 'en');

it.each([
  ['kubeadm', ['setup.sh', 'README.md']],
  ['kubekey', ['README.md', 'tools/kubekey/config.yaml']],
  ['rke2', ['README.md']],
] as const)('lists each file once, with those of %s first', (installer, first) => {
  const design = template.build();
  const own = buildDesignBundle({ ...design, cluster: { ...design.cluster, installer } }, 'en');
  const { start, hosts, docs, others } = fileGroups(own);
  expect([...start, ...hosts.flatMap(({ paths }) => paths), ...docs, ...others].toSorted()).toEqual(
    own.files.map(({ path }) => path).toSorted(),
  );
  expect(start.slice(0, 2)).toEqual(first);
});

it('begins a host with its main config, and shows that one until another is chosen', () => {
  const names = fileGroups(bundle).hosts[0]?.paths.map(baseName) ?? [];
  expect([names[0], names[1], names.at(-1)]).toEqual([
    'haproxy.cfg',
    'keepalived.conf',
    'install.sh',
  ]);
  expect(pathToShow(bundle, 'hosts/gone/install.sh')).toBe('hosts/lb-1/etc/haproxy/haproxy.cfg');
  expect(pathToShow(bundle, 'README.md')).toBe('README.md');
});

it('finds files by the words of their path, or by a line', () => {
  const found = (query: string) => fileGroups(bundle, query).hosts.flatMap(({ paths }) => paths);
  expect(found('master-2 JOIN.yaml')).toEqual(['hosts/master-2/etc/kubernetes/kubeadm/join.yaml']);
  expect(found('balance leastconn').map(baseName)).toEqual(['haproxy.cfg', 'haproxy.cfg']);
});

it('finds a placeholder only as a whole word', () => {
  const placeholders = new Set(['192.0.2.1', '2001:db8::a', 'eth0']);
  const line =
    '192.0.2.1:6443 192.0.2.10 [2001:db8::a]:1 2001:db8::a1 eth0 eth0.5 a.example.internal';
  expect(findPlaceholders(line, placeholders).map(({ text }) => text)).toEqual([
    '192.0.2.1',
    '2001:db8::a',
    'eth0',
    'a.example.internal',
  ]);
});
