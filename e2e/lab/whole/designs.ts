/** The designs that prove the bundle, and the order in which `--whole all` plays them. */
import { templateById } from '../../../src/design/model/templates/registry.ts';
import type { Topology } from '../../../src/design/model/topology.ts';
import { bankSettings } from '../../../src/testing/bank-design.ts';
import { labReleases } from './cache.ts';
import type { PlayName } from './plays.ts';

/** A cluster: the design that is installed, the designs that plans lead to, and the plays after them. */
export interface WholeRun {
  readonly design: string;
  readonly plans: readonly string[];
  readonly plays: readonly PlayName[];
}

export const everyWholeRun: readonly WholeRun[] = [
  { design: 'pair', plans: ['external-etcd'], plays: ['power-cut', 'replace-load-balancer'] },
  { design: 'one-master', plans: ['pair', 'pair-moved'], plays: [] },
  { design: 'external-etcd', plans: [], plays: ['replace-etcd-member', 'restore', 'no-quorum'] },
  { design: 'vip-on-masters-older', plans: ['vip-on-masters'], plays: ['power-cut'] },
  {
    design: 'node-proxies',
    plans: [],
    plays: ['power-cut', 'replace-master', 'kubelet-certificate'],
  },
  {
    design: 'bank',
    plans: [],
    plays: [
      'collect',
      'power-cut',
      'no-api',
      'etcd-full',
      'certificates',
      'secrets-key',
      'restore',
      'no-quorum',
    ],
  },
];

/** A template without examples and with one worker, in a release that the lab has. */
function small(template: string, release: string = labReleases.newer): Topology {
  const topology = templateById(template)?.build();
  if (topology === undefined) throw new Error(`no template ${template}`);
  return {
    ...without(topology, /^worker-[23]/),
    cluster: { ...topology.cluster, kubernetesVersion: release },
    etcdClusters: topology.etcdClusters.map((etcd) => ({
      ...etcd,
      version: release === labReleases.newer ? '3.5.21' : '3.5.16',
      // A client can fill this in a minute.
      quotaBackendBytes: 2 ** 27,
    })),
    checks: { profile: 'learning', waivers: [] },
  };
}

function without(topology: Topology, names: RegExp): Topology {
  return {
    ...topology,
    hosts: topology.hosts.filter(({ name }) => !names.test(name)),
    components: topology.components.filter(({ name }) => !names.test(name)),
    links: topology.links.filter(({ from }) => !names.test(from)),
  };
}

const pair = (): Topology => small('stacked-3-zones');

/** The masters of the pair, behind an endpoint that needs no hosts. */
function behind(endpoint: Topology['endpoints'][number], unneeded: RegExp): Topology {
  const topology = without(pair(), unneeded);
  const links = [1, 2, 3].map((number) => {
    const ends = { from: endpoint.id, to: `master-${number}` };
    return { id: `link-${number}`, kind: 'forwards', mode: 'active', ...ends } as const;
  });
  return { ...topology, endpoints: [endpoint], links };
}

function externalEtcd(): Topology {
  const topology = pair();
  const zones = ['zone-a', 'zone-b', 'zone-c'];
  const [cluster = ''] = topology.etcdClusters.map(({ id }) => id);
  return {
    ...topology,
    hosts: [
      ...topology.hosts,
      ...zones.map((failureDomain, at) => ({
        id: `host-etcd-${at + 1}`,
        name: `etcd-${at + 1}`,
        addresses: [`10.0.0.${31 + at}`],
        interface: 'eth0',
        failureDomain,
      })),
    ],
    components: topology.components.map((component) =>
      component.kind === 'etcd' ? { ...component, host: `host-${component.id}` } : component,
    ),
    etcdClusters: topology.etcdClusters.map((etcd) => ({ ...etcd, placement: 'external' })),
    links: [
      ...topology.links,
      ...[1, 2, 3].map((number) => {
        const ends = { from: `master-${number}`, to: cluster };
        return { id: `stores-${number}`, kind: 'stores-in', ...ends } as const;
      }),
    ],
  };
}

/** The VIP of the pair, on two other hosts. */
function pairMoved(): Topology {
  const text = JSON.stringify(pair())
    .replaceAll(/lb-([12])/g, (_, number: string) => `lb-${Number(number) + 2}`)
    .replaceAll(/"10\.0\.0\.1([12])"/g, (_, number: string) => `"10.0.0.1${Number(number) + 2}"`);
  return JSON.parse(text) as Topology;
}

function bank(): Topology {
  const topology = behind(
    {
      kind: 'external-lb',
      id: 'f5',
      name: 'F5',
      address: '10.0.0.10',
      port: 6443,
      devices: [
        { name: 'f5-1', failureDomain: 'zone-a' },
        { name: 'f5-2', failureDomain: 'zone-b' },
      ],
      sourceAddresses: ['10.0.0.10/32'],
    },
    /^(?:lb|worker)-/,
  );
  return {
    ...topology,
    cluster: {
      ...topology.cluster,
      ...bankSettings,
      podNetwork: 'https://mirror.bank.example/manifests/network.yaml',
    },
  };
}

const nodeProxy = { id: 'proxy', name: 'node-proxy', software: 'haproxy', port: 6443 } as const;

export const wholeDesigns: ReadonlyMap<string, () => Topology> = new Map([
  ['one-master', () => small('single-master')],
  ['pair', pair],
  ['pair-moved', pairMoved],
  ['external-etcd', externalEtcd],
  ['vip-on-masters', () => small('lb-on-masters')],
  ['vip-on-masters-older', () => small('lb-on-masters', labReleases.older)],
  ['node-proxies', () => behind({ kind: 'node-proxy', ...nodeProxy }, /^lb-/)],
  ['bank', bank],
]);
