import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { renderMessage } from '../../design/model/message.ts';
import { buildBundle } from '../bundle.ts';
import { designWithInstaller } from '../../testing/generators/arbitrary-installer.ts';
import type { InstallerId } from '../../design/model/control-plane/installer.ts';

function contentsByPath(
  design: TopologyBuilder,
  installer: InstallerId = 'kubeadm',
): Map<string, string> {
  const bundle = buildBundle(designWithInstaller(installer, design.build()), { language: 'en' });
  return new Map(bundle.files.map(({ path, content }) => [path, content]));
}

interface Group {
  readonly hosts?: Readonly<Record<string, unknown>>;
}

/** Hosts of a group of the Kubespray inventory. */
function hostsInGroup(design: TopologyBuilder, name: string): string[] {
  const text =
    contentsByPath(design, 'kubespray').get('tools/kubespray/inventory/hosts.yaml') ?? '';
  const { all } = parse(text) as { all: { children: Readonly<Record<string, Group>> } };
  return Object.keys(all.children[name]?.hosts ?? {});
}

const stacked = topology().zones(3).stacked(3).workers(2).loadBalancers(2).vip('10.0.0.100');
const external = topology().zones(3).controlPlanes(3).externalEtcd(3).workers(1);

it.each([
  ['kubeasz', 'tools/kubeasz/hosts'],
  ['kubespray', 'tools/kubespray/inventory/hosts.yaml'],
] as const)('says that %s does not know the Kubernetes version', (installer, inventory) => {
  const design = topology().cluster({ installer, kubernetesVersion: '1.37.1' }).stacked(3).build();
  const { files, limits } = buildBundle(design, { language: 'en' });
  const about = /can install Kubernetes .*, but not 1\.37\.1/;
  const said = files.flatMap(({ path, content }) =>
    path.startsWith('tools/') && about.test(content) ? [path] : [],
  );
  expect(said).toEqual(['tools/README.md', inventory]);
  expect(limits.filter(({ message }) => about.test(renderMessage(message, 'en')))).toHaveLength(1);
});

describe('Kubespray inventory', () => {
  it('contains masters, etcd members and workers in their groups', () => {
    expect(hostsInGroup(stacked, 'kube_control_plane')).toEqual([
      'master-1',
      'master-2',
      'master-3',
    ]);
    expect(hostsInGroup(stacked, 'etcd')).toEqual(['master-1', 'master-2', 'master-3']);
    expect(hostsInGroup(stacked, 'kube_node')).toEqual(['worker-1', 'worker-2']);
    expect(hostsInGroup(external, 'etcd')).toEqual(['etcd-1', 'etcd-2', 'etcd-3']);
  });
});

describe('kubeasz hosts', () => {
  it('contain masters and etcd by address', () => {
    const text = contentsByPath(external, 'kubeasz').get('tools/kubeasz/hosts') ?? '';
    expect(text).toMatch(/\[etcd\]\n10\.0\.0\.14/);
    expect(text).toMatch(/\[kube_master\]\n10\.0\.0\.11/);
  });
});

describe('files for administrators', () => {
  it('contain each host, and alerts for the etcd cluster and each zone', () => {
    const made = contentsByPath(stacked);
    expect(made.get('tools/hosts')).toMatch(/^10\.0\.0\.11 master-1$/m);
    const { groups } = parse(made.get('tools/prometheus/quorate-alerts.yaml') ?? '') as {
      groups: { rules: { alert: string; expr: string }[] }[];
    };
    const rules = groups.flatMap(({ rules: each }) => each);
    expect(rules.length).toBeGreaterThan(3);
    for (const { alert, expr } of rules) {
      expect(alert).toMatch(/^[A-Z]\w+$/);
      expect(expr).not.toBe('');
    }
  });

  it('do not exist for an empty design', () => {
    const paths = [...contentsByPath(topology().cluster({ endpoint: '' })).keys()].filter((path) =>
      path.startsWith('tools/'),
    );
    expect(paths).toEqual([]);
  });
});
