import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';
import { designWithInstaller } from '../../testing/generators/arbitrary-installer.ts';

type Part = Readonly<Record<string, unknown>>;

function kubekeyExportOf(builder: TopologyBuilder) {
  const design = designWithInstaller('kubekey', builder.build());
  const { files, notes, limits } = buildBundle(design, { language: 'en' });
  const read = (name: string) => {
    const file = files.find(({ path }) => path === `tools/kubekey/${name}.yaml`);
    return { text: file?.content ?? '', spec: (parse(file?.content ?? '') as { spec: Part }).spec };
  };
  const [inventory, config] = [read('inventory'), read('config')];
  return {
    hosts: inventory.spec['hosts'] as Readonly<Record<string, Part>>,
    groups: inventory.spec['groups'],
    config: config.spec,
    readme: files.find(({ path }) => path === 'README.md')?.content,
    endpoint: (config.spec['kubernetes'] as Part)['control_plane_endpoint'],
    text: inventory.text + config.text,
    notes: [...notes, ...limits].flatMap(({ exporter, message }) =>
      exporter === 'kubekey' ? [message.text.en] : [],
    ),
  };
}

const vip = '10.0.0.100';
const masters = ['master-1', 'master-2', 'master-3'];

describe('kubekey', () => {
  it('contains roles and addresses in the format of kubekey 4, and no secrets', () => {
    const { hosts, groups, config, endpoint, text } = kubekeyExportOf(
      topology().zones(3).stacked(3).loadBalancers(2).workers(1).vip(vip),
    );
    expect(groups).toEqual({
      k8s_cluster: { groups: ['kube_control_plane', 'kube_worker'] },
      kube_control_plane: { hosts: masters },
      kube_worker: { hosts: ['worker-1'] },
      etcd: { hosts: masters },
    });
    expect(hosts['master-1']).toEqual({
      connector: { type: 'ssh', host: '10.0.0.11' },
      internal_ipv4: '10.0.0.11',
      kubernetes: { custom_labels: { 'topology.kubernetes.io/zone': 'zone-a' } },
    });
    expect(endpoint).toEqual({
      host: 'api.example.internal',
      port: 6443,
      type: 'local',
      local: { address: vip },
    });
    expect(config['etcd']).toEqual({
      deployment_type: 'internal',
      image: { registry: 'registry.k8s.io', tag: '3.6.5-0' },
    });
    expect(text).toContain('README.md');
    expect(text).not.toMatch(/^\s*(?:password|private_key\w*|user):/m);
  });

  it('lets kubekey install an external etcd, with its timers', () => {
    const { groups, config, notes } = kubekeyExportOf(
      topology().controlPlanes(3).externalEtcd(3).loadBalancers(2).vip(vip),
    );
    expect(groups).toMatchObject({ etcd: { hosts: ['etcd-1', 'etcd-2', 'etcd-3'] } });
    expect(config['etcd']).toEqual({
      deployment_type: 'external',
      env: {
        heartbeat_interval: 100,
        election_timeout: 1000,
        quota_backend_bytes: 8_589_934_592,
      },
    });
    expect(notes).toEqual([expect.stringContaining('ignore these design settings')]);
  });

  it('takes the image of a stacked etcd from the design’s registry', () => {
    const { config } = kubekeyExportOf(
      topology().cluster({ imageRegistry: 'harbor.corp.internal/k8s' }).stacked(3),
    );
    expect(config['etcd']).toMatchObject({ image: { registry: 'harbor.corp.internal/k8s' } });
  });

  it('depends on the kind of endpoint', () => {
    expect(kubekeyExportOf(topology().stacked(3).kubeVip(vip)).endpoint).toMatchObject({
      type: 'kube-vip',
      kube_vip: { address: vip, env: { port: '6443', lb_port: '6443' } },
    });
    const other = kubekeyExportOf(
      topology().cluster({ apiServerPort: 7443 }).stacked(3).kubeVip(vip),
    );
    expect(other.endpoint).toMatchObject({ kube_vip: { env: { port: '7443' } } });
    expect(other.readme).not.toContain('IPv6');
    const six = kubekeyExportOf(topology().stacked(3).kubeVip('fd00::100'));
    expect(six.readme).toContain('rejects an IPv6 address');
    expect(kubekeyExportOf(topology().stacked(3)).endpoint).toEqual({
      host: 'api.example.internal',
      port: 6443,
      type: 'haproxy',
    });
    const named = kubekeyExportOf(topology().stacked(3).workers(1).cloudLoadBalancer());
    expect(named.endpoint).toMatchObject({ type: 'local', local: { address: '' } });
    expect(named.readme).toContain('has no IP address');
  });

  it('has the port of the masters, and each family of their addresses', () => {
    const { hosts, config, notes } = kubekeyExportOf(
      topology()
        .stacked(2)
        .loadBalancers(1)
        .cluster({ apiServerPort: 7443, podSubnets: ['10.244.0.0/16', 'fd00:244::/56'] })
        .with(({ hosts: all }) => {
          all[0]!.addresses = ['fd00::1', '10.0.0.11'];
          all[1]!.addresses = ['fd00::2'];
        }),
    );
    expect(hosts['master-1']).toMatchObject({
      internal_ipv4: '10.0.0.11',
      internal_ipv6: 'fd00::1',
    });
    expect(hosts['master-2']).not.toHaveProperty('internal_ipv4');
    expect(config).toMatchObject({
      kubernetes: { apiserver: { port: 7443 } },
      cni: { pod_cidr: '10.244.0.0/16,fd00:244::/56' },
    });
    expect(notes.join()).toContain('stacked etcd');
  });
});
