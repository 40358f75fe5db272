import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitrarySoundDesign } from '../../testing/generators/arbitrary-design.ts';
import { bankDesign } from '../../testing/designs/bank-design.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle, type Bundle } from '../../bundle/bundle.ts';
import { renderMessage } from '../../design/model/message.ts';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { Fact } from './facts.ts';
import { importConfigs, isConfig } from './read-configs.ts';
import { configReaders } from './registry.ts';
import { designWithInstaller } from '../../testing/generators/arbitrary-installer.ts';

/** Valid designs whose hosts have addresses and whose clusters have unusual settings. */
const addressed: fc.Arbitrary<Topology> = fc
  .record({
    design: arbitrarySoundDesign,
    version: fc.constantFrom('1.32.9', '1.34.2'),
    port: fc.constantFrom(6443, 7443),
    pods: fc.constantFrom(['10.244.0.0/16'], ['10.8.0.0/14', 'fd01::/56']),
    workers: fc.subarray([0, 1, 2, 3]),
  })
  .map(({ design, version, port, pods, workers }) => {
    design.hosts.forEach((host, at) => {
      host.addresses = [`10.0.0.${at + 11}`];
    });
    Object.assign(design.cluster, {
      kubernetesVersion: version,
      apiServerPort: port,
      podSubnets: pods,
      endpoint: 'api.example.com',
    });
    for (const at of workers) {
      const host = design.hosts[at];
      if (host !== undefined) {
        design.components.push({ kind: 'worker', id: `w${at}`, name: `w${at}`, host: host.id });
      }
    }
    return design;
  });

function readFactsFromBundle({ files }: Bundle, path: RegExp): Fact[] {
  return files
    .filter((file) => path.test(file.path))
    .flatMap(({ path: file, content }) => {
      const reader = configReaders.find((each) => each.canRead(content, file));
      const reading = reader?.read(content, file);
      if (reading?.ok !== true) throw new Error(`${file} was not read`);
      return reading.facts;
    });
}

/** Returns sorted `role address` strings for the hosts in `facts`. */
function roleAddressesInFacts(facts: readonly Fact[]): string[] {
  const all = facts.flatMap((fact) =>
    fact.kind === 'machine'
      ? fact.roles.map((role) => `${role} ${fact.machine.addresses[0]}`)
      : fact.kind === 'etcd'
        ? fact.members.map(({ addresses }) => `etcd ${addresses[0]}`)
        : [],
  );
  return [...new Set(all)].toSorted();
}

function roleAddressesInDesign(design: Topology, ...kinds: string[]): string[] {
  const addresses = new Map(design.hosts.map(({ id, addresses: [own] }) => [id, own]));
  const all = design.components
    .filter(({ kind }) => kinds.includes(kind))
    .map(({ kind, host }) => `${kind} ${addresses.get(host)}`);
  return [...new Set(all)].toSorted();
}

/**
 * Components by host, voters, and possible holders of each VIP, independent of the document's
 * order.
 */
function placementOf({ hosts, components, etcdClusters, endpoints, links }: Topology) {
  const hostOf = new Map(
    components.map(({ id, host }) => [id, hosts.find((each) => each.id === host)?.name]),
  );
  const namesOf = (ids: readonly string[]) => ids.map((id) => hostOf.get(id)).toSorted();
  return {
    components: components
      .map(({ kind, host }) => `${kind} ${hosts.find(({ id }) => id === host)?.name}`)
      .toSorted(),
    etcd: etcdClusters.map(({ placement, members }) => [
      placement,
      namesOf(members.map(({ component }) => component)),
    ]),
    virtual: endpoints.flatMap((endpoint) =>
      endpoint.kind === 'vip' || endpoint.kind === 'kube-vip'
        ? [[endpoint.kind, endpoint.address, namesOf(endpoint.members)]]
        : [],
    ),
    forwards: links
      .flatMap(({ kind, from, to }) =>
        kind === 'forwards' && hostOf.has(from) ? [`${hostOf.get(from)} ${hostOf.get(to)}`] : [],
      )
      .toSorted(),
  };
}

const inventoryIds = ['kubespray', 'kubekey', 'kubeasz'] as const;
const node = ['control-plane', 'worker'];

describe('exported files give the same design when imported', () => {
  it('kubeadm and the inventories', async () => {
    const tools = [
      ['kubeadm', /kubeadm\/(?:init|join|join-worker)\.yaml$/],
      ['kubespray', /tools\/kubespray\//],
      ['kubekey', /tools\/kubekey\//],
      ['kubeasz', /tools\/kubeasz\//, 'kubernetesVersion', 'podSubnets', 'placements'],
    ] as const;
    await fc.assert(
      fc.property(addressed, (design) => {
        const { cluster } = design;
        const placement = design.etcdClusters[0]?.placement;
        const all = {
          kubernetesVersion: cluster.kubernetesVersion,
          apiServerPort: cluster.apiServerPort,
          podSubnets: cluster.podSubnets,
          serviceSubnets: cluster.serviceSubnets,
          placements: placement === undefined ? [] : [placement],
        };
        for (const [tool, path, ...untold] of tools) {
          const bundle = buildBundle(designWithInstaller(tool, design), { language: 'en' });
          const facts = readFactsFromBundle(bundle, path);
          // Ignores the etcd role in kubeadm's files: they list only external members, and kubeadm
          // creates stacked ones itself.
          const kinds = [...node, ...(tool === 'kubeadm' ? [] : ['etcd'])];
          const roles = roleAddressesInFacts(facts).filter((role) =>
            kinds.includes(role.split(' ')[0] ?? ''),
          );
          const settings = facts.map((fact) => (fact.kind === 'cluster' ? fact.settings : {}));
          const placements = facts.flatMap((fact) =>
            fact.kind === 'etcd' ? (fact.placement ?? []) : [],
          );
          const read = Object.assign(
            { placements: [...new Set(placements)] },
            ...settings,
          ) as object;
          const known = Object.entries(all).filter(([key]) => !(untold as string[]).includes(key));
          // Without workers, kubeasz gets the masters as workers, so that pods can run.
          const alsoWorkers =
            tool === 'kubeasz' && roleAddressesInDesign(design, 'worker').length === 0
              ? roleAddressesInDesign(design, 'control-plane').map((role) =>
                  role.replace('control-plane', 'worker'),
                )
              : [];
          expect({ tool, roles, ...read }).toMatchObject({
            tool,
            roles: [...roleAddressesInDesign(design, ...kinds), ...alsoWorkers],
            ...Object.fromEntries(known),
          });
        }
      }),
      { numRuns: 6 },
    );
  });

  it('etcd and kube-vip', () => {
    const design = topology()
      .controlPlanes(2)
      .externalEtcd(3)
      .kubeVip('10.0.0.100')
      .with(({ etcdClusters: [cluster] }) => {
        if (cluster === undefined) return;
        cluster.heartbeatInterval = 250;
        cluster.electionTimeout = 2500;
        cluster.options = [{ name: 'auto-compaction-retention', value: '8' }];
      })
      .build();
    const bundle = buildBundle(design, { language: 'en' });
    const etcd = readFactsFromBundle(bundle, /etcd\.env$/);
    expect(roleAddressesInFacts(etcd)).toEqual(roleAddressesInDesign(design, 'etcd'));
    const [cluster] = design.etcdClusters;
    expect(etcd[0]).toMatchObject({
      settings: {
        heartbeatInterval: 250,
        electionTimeout: 2500,
        quotaBackendBytes: cluster?.quotaBackendBytes,
        options: cluster?.options,
      },
    });
    expect(readFactsFromBundle(bundle, /kube-vip\.yaml$/)).toContainEqual(
      expect.objectContaining({ kind: 'virtual-address', settings: { address: '10.0.0.100' } }),
    );
  });

  it.each(templates.filter(({ good }) => good))(
    'all files of the hosts of $id',
    async (template) => {
      const design = template.build();
      const files = buildBundle(design, { language: 'en' })
        .files.filter(({ path }) => path.startsWith('hosts/'))
        .map(({ path, content }) => ({ file: path, text: content }))
        .filter((each) => isConfig(each));
      const { result } = await importConfigs(files);
      if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
      expect(placementOf(result.design.topology)).toEqual(placementOf(design));
    },
  );

  it('the settings and the external load balancer of a bank', async () => {
    const design = bankDesign();
    const files = buildBundle(design, { language: 'en' })
      .files.filter(({ path }) => path.startsWith('hosts/'))
      .map(({ path, content }) => ({ file: path, text: content }))
      .filter((each) => isConfig(each));
    const { result } = await importConfigs(files);
    if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
    const { cluster, endpoints } = result.design.topology;
    const { endpoint, podSubnets, imageRegistry, httpProxy, auditLog } = design.cluster;
    expect(cluster).toMatchObject({ endpoint, podSubnets, imageRegistry, httpProxy, auditLog });
    expect(endpoints).toMatchObject([{ kind: 'external-lb', address: '10.40.0.10', port: 6443 }]);
  });

  it('and no script, document or diagram is treated as a config', () => {
    const stacked = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
    const external = topology().controlPlanes(3).externalEtcd(3).cloudLoadBalancer().build();
    const others = inventoryIds.map((id) => designWithInstaller(id, stacked));
    const files = [stacked, external, ...others].flatMap(
      (design) => buildBundle(design, { language: 'en' }).files,
    );
    // Most files are the same in several bundles, and reading them is slow.
    const distinct = new Map(files.map((file) => [file.path + file.content, file]));
    const taken = [...distinct.values()]
      .filter(({ content, path }) => configReaders.some((reader) => reader.canRead(content, path)))
      .map(({ path }) => path.replace(/^hosts\/[^/]+/, ''));
    expect([...new Set(taken)].toSorted()).toMatchInlineSnapshot(`
      [
        "/etc/etcd/etcd.env",
        "/etc/haproxy/haproxy.cfg",
        "/etc/keepalived/chk_lb.sh",
        "/etc/keepalived/keepalived.conf",
        "/etc/kubernetes/kubeadm/init.yaml",
        "/etc/kubernetes/kubeadm/join.yaml",
        "/etc/kubernetes/quorate-hosts",
        "/etc/systemd/system/etcd.service",
        "cloud/aws/main.tf",
        "inventory.txt",
        "tools/hosts",
        "tools/kubeasz/hosts",
        "tools/kubekey/config.yaml",
        "tools/kubekey/inventory.yaml",
        "tools/kubespray/inventory/group_vars/all/all.yml",
        "tools/kubespray/inventory/group_vars/all/etcd.yml",
        "tools/kubespray/inventory/group_vars/k8s_cluster/k8s-cluster.yml",
        "tools/kubespray/inventory/hosts.yaml",
      ]
    `);
  });
});

it.each(inventoryIds)(
  'takes the settings of load balancers from their own files, not from those for %s',
  async (id) => {
    const design = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
    const { files } = buildBundle(designWithInstaller(id, design), { language: 'en' });
    const read = async (path: RegExp) => {
      const given = files.map(({ path: file, content: text }) => ({ file, text }));
      const { result } = await importConfigs(
        given.filter((each) => path.test(each.file) && isConfig(each)),
      );
      if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
      const { components, endpoints } = result.design.topology;
      return [
        ...endpoints.map((each) => ({
          ...each,
          id: '',
          members: each.kind === 'vip' && each.members.length,
        })),
        ...components
          .filter(({ kind }) => kind === 'load-balancer')
          .map((each) => ({ ...each, id: '', host: '' })),
      ];
    };
    const own = await read(/^hosts\//);
    expect(own).toHaveLength(3);
    expect(await read(/./)).toEqual(own);
  },
);
