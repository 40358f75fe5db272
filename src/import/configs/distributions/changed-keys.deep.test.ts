import { describe, expect, it } from 'vitest';
import { buildBundle } from '../../../bundle/bundle.ts';
import { completeDesign } from '../../../bundle/draft/complete-design.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { importFiles } from '../../../testing/imports/imported.ts';
import { rancherServers as servers } from '../../../testing/imports/rancher-servers.ts';

function exported(design: Topology, end: string, download: 'configs' | 'installer' = 'configs') {
  const complete = completeDesign(design);
  const { files } = buildBundle(design, { language: 'en', download, complete });
  return files.find(({ path }) => path.endsWith(end))?.content ?? '';
}

const k0sctl = (spec: string): Record<string, string> => ({
  'k0sctl.yaml': `apiVersion: k0sctl.k0sproject.io/v1beta1
kind: Cluster
spec:
  hosts:
    - role: controller
      ssh: {address: 10.0.0.11, user: ops, keyPath: ~/.ssh/id}
    - role: worker
      ssh: {address: 10.0.0.21, user: ops}
  k0s:
    config:
      spec: ${spec}
`,
});

const talos = (cluster: string, machine = ''): Record<string, string> => ({
  'cp-1.yaml': `version: v1alpha1
machine:
  type: controlplane
  token: hunter2
  network: {hostname: cp-1}
  kubelet: {nodeIP: {validSubnets: [10.0.0.11/32]}, disableManifestsDirectory: true}
  ${machine}
cluster:
  controlPlane:
    endpoint: https://10.0.0.11:6443
  ${cluster}
`,
});

describe('the pod network of an import', () => {
  it.each([
    ['cni: cilium', 'cni: cilium'],
    ['cni: [multus, calico]', 'cni: multus,calico'],
    ['cni: multus,canal', 'cni: multus,canal'],
    ['cni: flannel', 'cni: flannel'],
    ['cni: none', 'cni: none'],
    ['cni: canal', 'cni: canal'],
  ])('stays with RKE2’s %s', async (line, expected) => {
    const { topology, lostKeys, alarms } = await importFiles(servers('rke2', line));
    expect(exported(topology, 'rke2/config.yaml').replaceAll('"', '')).toContain(`${expected}\n`);
    expect(exported(topology, 'README.md')).not.toContain('helm ');
    expect([lostKeys, alarms]).toEqual([[], []]);
  });

  it.each([
    [servers('k3s', 'flannel-backend: none'), 'k3s/config.yaml', 'flannel-backend: none'],
    [talos('network: {cni: {name: none}}'), 'all.yaml', 'name: none'],
    [k0sctl('{network: {provider: custom}}'), 'k0sctl.yaml', 'provider: custom'],
    [k0sctl('{network: {provider: calico}}'), 'k0sctl.yaml', 'provider: calico'],
  ])('stays with another installer (%#)', async (files, path, expected) => {
    const { topology, lostKeys } = await importFiles(files);
    expect(exported(topology, path)).toContain(expected);
    expect(lostKeys).toEqual([]);
  });
});

it('does not compare the servers with an agent that is left out', async () => {
  const agent = 'server: https://10.0.0.100:9345\ntoken: a\nnode-ip: 10.0.0.21\n';
  const files = { ...servers('rke2', ''), 'a1/etc/rancher/rke2/config.yaml': agent };
  const { topology } = await importFiles(files);
  expect(topology.hosts).toHaveLength(3);
  expect(topology.checks.changedKeys).not.toContain('node-ip');
});

it('keeps the path of RKE2’s audit policy', async () => {
  const line = 'audit-policy-file: /etc/rancher/rke2/audit.yaml';
  const { topology, lostKeys } = await importFiles(servers('rke2', line));
  expect(exported(topology, 'config.yaml').match(/.*audit.*/g)).toEqual([line]);
  expect(lostKeys).toEqual([]);
});

describe('keys that the export would drop or change', () => {
  it.each([
    [servers('rke2', 'profile: hunter2\nselinux: hunter2'), 'profile selinux'],
    [servers('k3s', 'data-dir: /hunter2\ndisable: [hunter2]'), 'data-dir disable'],
    [servers('k3s', 'node-label: [team=hunter2]\netcd-arg: [v=hunter2]'), 'node-label etcd-arg'],
    [{ 'cp-1/install.sh': 'k3s server --cluster-init --disable hunter2' }, 'disable'],
    [
      talos('proxy: {disabled: true}', 'sysctls: {vm.swappiness: hunter2}'),
      'machine.sysctls cluster.proxy.disabled',
    ],
    [k0sctl('{extensions: {helm: {charts: [hunter2]}}}'), 'spec.k0s.config.spec.extensions'],
    [
      {
        'talconfig.yaml':
          'nodes:\n  - {hostname: a, ipAddress: 10.0.0.11, controlPlane: true}\npatches: [hunter2]',
      },
      'patches',
    ],
  ])('are named without their values (%#)', async (files, keys) => {
    const design = await importFiles(files);
    expect(design.lostKeys).toEqual(keys.split(' '));
    expect(JSON.stringify(design)).not.toContain('hunter2');
    for (const download of ['configs', 'installer'] as const) {
      const [beforeSteps] = exported(design.topology, 'README.md', download).split(/^1\. /m);
      for (const key of keys.split(' ')) expect(beforeSteps).toContain(key);
    }
  });

  it.each([
    [servers('rke2', 'profile: cis\ndata-dir: /data'), []],
    [servers('k3s', 'bind-address: 0.0.0.0'), []],
    [servers('k3s', 'bind-address: 127.0.0.1'), ['unjudged bind-address']],
    [servers('k3s', '', 'disable-agent: true'), ['unjudged disable-agent']],
    [talos('', 'pods: [{kind: Pod}]'), ['unjudged machine.pods']],
  ])(
    'leave an import incomplete only if they can change the verdict (%#)',
    async (files, expected) => {
      expect([...new Set((await importFiles(files)).leftOut)]).toEqual(expected);
    },
  );

  it('include the sections that the owner of a Talos master has removed', async () => {
    const { checks } = (await importFiles(talos(''))).topology;
    expect(checks.changedKeys).toContain('cluster.apiServer.admissionControl');
    expect(checks.changedKeys?.join()).not.toContain('$patch');
  });

  it('are repeated before the copy', async () => {
    const { topology } = await importFiles(servers('rke2', 'profile: cis'));
    expect(exported(topology, 'README.md')).toMatch(
      /Existing files are overwritten[^#]*`profile`[^#]*sh tools\/copy\.sh/,
    );
  });

  it('include tokens and the mode of the kubeconfig, which leave the import complete', async () => {
    const design = await importFiles(
      servers('k3s', 'token: hunter2\nagent-token: $TOKEN\nwrite-kubeconfig-mode: "0644"'),
    );
    expect(design.topology.checks.leftOut).toBeUndefined();
    expect(design.notes).toMatch(/token, agent-token, write-kubeconfig-mode/);
    expect(JSON.stringify(design)).not.toContain('hunter2');
  });

  it('are found in a config.yaml that only its path identifies', async () => {
    const design = await importFiles({
      ...servers('rke2', ''),
      'cp-1/etc/rancher/rke2/config.yaml': 'token: hunter2\ncni: cilium\nprofile: cis\n',
      'box/etc/rancher/rke2/config.yaml': 'selinux: true\n',
    });
    expect(design).toMatchObject({ leftOut: ['host box'], alarms: [] });
    expect(design.lostKeys).toEqual(['profile', 'selinux', 'tls-san', 'cni']);
    expect(design.masters).toHaveLength(3);
  });

  it('never become markup or control characters', async () => {
    const more = '"a <b>\\n# c\\e[31m": 1\nloop: &a [*a, *a]\nselinux:';
    const { topology, lostKeys } = await importFiles(servers('k3s', more));
    expect(lostKeys).toEqual([expect.stringMatching(/^a <b> # c\P{Cc}+$/u), 'loop', 'selinux']);
    expect(exported(topology, 'README.md')).toContain(`\`${lostKeys[0]}\``);
  });

  it('do not include those in config.yaml.d, which the copy leaves alone', async () => {
    const design = await importFiles({
      ...servers('rke2', ''),
      'cp-1/etc/rancher/rke2/config.yaml.d/own.yaml': 'node-ip: 10.0.0.11\nprofile: cis\n',
    });
    expect(design.topology.checks.changedKeys).not.toContain('profile');
  });
});
