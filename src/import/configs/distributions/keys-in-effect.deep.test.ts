import { expect, it } from 'vitest';
import { importFiles } from '../../../testing/imports/imported.ts';
import { rancherServers } from '../../../testing/imports/rancher-servers.ts';

const flags = 'kube-apiserver-arg: [request-timeout=90s]';

it.each([
  ['kube-apiserver-arg+: [event-ttl=2h]', ['request-timeout', 'event-ttl']],
  ['kube-apiserver-arg: [event-ttl=2h]', ['event-ttl']],
  ['selinux: true', ['request-timeout']],
])('applies “%s” in config.yaml.d to the flags', async (dropIn, names) => {
  const { topology, leftOut } = await importFiles(rancherServers('rke2', flags, dropIn));
  expect(topology.cluster.apiServerOptions.map(({ name }) => name)).toEqual(names);
  expect(leftOut).toEqual([]);
});

it('lets a later file replace a value, and the flags of the unit replace both', async () => {
  const files = rancherServers('k3s', 'cluster-cidr: 10.50.0.0/16', 'cluster-cidr: 10.60.0.0/16');
  expect((await importFiles(files)).topology.cluster.podSubnets).toEqual(['10.60.0.0/16']);
  for (const n of [1, 2, 3])
    files[`cp-${n}/etc/systemd/system/k3s.service`] =
      '[Service]\nExecStart=/usr/local/bin/k3s server --cluster-cidr 10.70.0.0/16\n';
  expect((await importFiles(files)).topology.cluster.podSubnets).toEqual(['10.70.0.0/16']);
});

it('adds the flags of the unit to the lists of the config, and after them', async () => {
  const files = rancherServers('k3s', `disable: [servicelb]\n${flags}`);
  const unit = `[Service]
ExecStart=/usr/local/bin/k3s server --disable traefik --kube-apiserver-arg event-ttl=2h
`;
  const units = [1, 2, 3].map((n) => [`cp-${n}/etc/systemd/system/k3s.service`, unit]);
  const { topology, lostKeys } = await importFiles({ ...Object.fromEntries(units), ...files });
  const { cluster, checks } = topology;
  expect(cluster.apiServerOptions.map(({ name }) => name)).toEqual([
    'request-timeout',
    'event-ttl',
  ]);
  expect(checks.serverKeys?.map(({ value }) => value)).toEqual(['servicelb', 'traefik']);
  expect(lostKeys).toEqual([]);
});

it.each([
  ['config.yaml.d/z.yml', true],
  ['config.yaml.d/z.YAML', true],
  ['config.yaml.d/own.yaml.bak', false],
  ['config.yaml.d/z', false],
  ['config.yaml.d/z/own.yaml', false],
  ['config.yaml.orig', false],
])('reads %s only if the server does (%s), and otherwise names it', async (name, counts) => {
  const files = rancherServers('k3s', '', 'cluster-cidr: 10.50.0.0/16');
  for (const n of [1, 2, 3])
    files[`cp-${n}/etc/rancher/k3s/${name}`] = 'cluster-cidr: 10.60.0.0/16\n';
  const { topology, notes, leftOut } = await importFiles(files);
  expect(topology.cluster.podSubnets).toEqual([counts ? '10.60.0.0/16' : '10.50.0.0/16']);
  expect(notes.split('\n').some((each) => each.includes(name) && /skipped/.test(each))).toBe(
    !counts,
  );
  expect(leftOut).toEqual([]);
});

it.each(['disable: [traefik]', 'kubelet-arg: [max-pods=200]'])(
  'counts a host once, if its folder has another name than its node (%s)',
  async (dropIn) => {
    const files = Object.entries(rancherServers('k3s', '', dropIn));
    const design = await importFiles(
      Object.fromEntries(files.map(([path, text]) => [path.replace('cp-', 'box'), text])),
    );
    expect(design.masters).toEqual(['cp-1 10.0.0.11', 'cp-2 10.0.0.12', 'cp-3 10.0.0.13']);
    expect(design.leftOut).toEqual([]);
    expect(design.notes).not.toContain('was not imported');
  },
);

it.each([
  ['disable: [servicelb]', ['unequal disable: servicelb']],
  ['flannel-ipv6-masq: true', ['unequal flannel-ipv6-masq']],
  ['flannel-ipv6-masq: false', []],
  ['disable: [traefik]', []],
])('reports one server with “%s” only if the others would refuse it', async (line, expected) => {
  const design = await importFiles({
    ...rancherServers('k3s'),
    'cp-2/etc/rancher/k3s/config.yaml.d/own.yaml': `${line}\n`,
  });
  expect(design.leftOut).toEqual(expected);
  expect(design.topology.checks.serverKeys).toEqual([]);
});

it('names data-dir also in config.yaml.d, because the commands need it', async () => {
  const { lostKeys } = await importFiles(rancherServers('k3s', '', 'data-dir: /data'));
  expect(lostKeys).toEqual(['data-dir']);
});
