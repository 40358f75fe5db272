/** The designs that prove the bundle. */
import path from 'node:path';
import { hasAddress } from '../../../src/design/model/schema/endpoint-traits.ts';
import { templateById } from '../../../src/design/model/templates/registry.ts';
import type { Topology } from '../../../src/design/model/topology.ts';
import { withEtcdLinksToCluster } from '../../../src/change/designs/intermediate-design.ts';
import { DesignDraft } from '../../../src/design/commands/draft.ts';
import { planAddSimilarHost } from '../../../src/design/commands/layers/count-layer.ts';
import { linkMastersToOwnMembers } from '../../../src/design/commands/layers/witness.ts';
import { indexTopology } from '../../../src/design/graph/topology-index.ts';
import { runCommands } from '../../../src/testing/edits/run-commands.ts';
import { bankSettings } from '../../../src/testing/designs/bank-design.ts';
import { readLabDesign } from '../design.ts';
import { labReleases, scriptFolder } from './cache.ts';
import { kubeadmEtcdRelease } from '../../../src/design/model/releases/etcd.ts';
import { releaseText } from '../../../src/design/model/releases/release.ts';
import { withOnlyPlaceholders } from '../../../src/testing/designs/placeholders.ts';

/** A template, in a release that the lab has. */
function inRelease(template: string, release: string = labReleases.newest): Topology {
  const topology = templateById(template)?.build();
  if (topology === undefined) throw new Error(`no template ${template}`);
  return { ...topology, cluster: { ...topology.cluster, kubernetesVersion: release } };
}

/** The same without placeholders, and with one worker. */
function small(template: string, release: string = labReleases.newest): Topology {
  const topology = inRelease(template, release);
  const version = kubeadmEtcdRelease(release);
  return {
    ...withOnlyPlaceholders(without(topology, /^worker-[23]/), []),
    etcdClusters: topology.etcdClusters.map((etcd) => ({
      ...etcd,
      ...(version && { version: releaseText(version) }),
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
    links: topology.links.filter(({ from, to }) => !names.test(from) && !names.test(to)),
    etcdClusters: topology.etcdClusters.map((etcd) => ({
      ...etcd,
      members: etcd.members.filter(({ component }) => !names.test(component)),
    })),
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

function withNginx(topology: Topology): Topology {
  const components = topology.components.map((each) =>
    each.kind === 'load-balancer'
      ? ({ ...each, software: 'nginx', healthCheck: 'tcp' } as const)
      : each,
  );
  return { ...topology, components };
}

/** The VIP of the pair, on two other hosts. */
function pairMoved(): Topology {
  const text = JSON.stringify(pair())
    .replaceAll(/lb-([12])/g, (_, number: string) => `lb-${Number(number) + 2}`)
    .replaceAll(/"10\.0\.0\.1([12])"/g, (_, number: string) => `"10.0.0.1${Number(number) + 2}"`);
  return JSON.parse(text) as Topology;
}

/** One master and one worker behind the two load balancers. */
const smallestPair = (): Topology => without(pair(), /^(?:master|etcd)-[23]/);

/** The same with only lb-1, whose own address is the one that the pair has as its VIP. */
function oneBalancer(): Topology {
  const topology = without(smallestPair(), /^lb-2/);
  const addresses = topology.endpoints.filter(hasAddress).map(({ address }) => address);
  const hosts = topology.hosts.map((host) =>
    host.name === 'lb-1' ? { ...host, addresses } : host,
  );
  return { ...topology, hosts, endpoints: [] };
}

const withoutWorkers = (): Topology => without(smallestPair(), /^worker-/);

/** States the flag that a second master brings, so that a plan need not restart the first one. */
function withGoaway(topology: Topology): Topology {
  const apiServerOptions = [{ name: 'goaway-chance', value: '0.001' }];
  return { ...topology, cluster: { ...topology.cluster, apiServerOptions } };
}

/** The target of the play `handwritten`. With two members, a wrong rollback loses the quorum. */
export function withSecondMaster(): Topology {
  const topology = withGoaway(without(pair(), /^(?:worker-|(?:master|etcd)-3)/));
  const waivers = ['control-plane/two-masters-stacked', 'etcd/two-members'].map((rule) => ({
    rule,
    severity: 'off' as const,
    reason: 'The smallest growth.',
  }));
  return { ...topology, checks: { ...topology.checks, waivers } };
}

/** The start of the play `own-policy`. */
function audited(): Topology {
  const topology = withGoaway(withoutWorkers());
  return { ...topology, cluster: { ...topology.cluster, auditLog: true, encryptSecrets: true } };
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
      containerdSource: 'https://mirror.bank.example/docker',
      podNetwork: 'https://mirror.bank.example/manifests/network.yaml',
    },
  };
}

/** The pair in zones with real names. The first load balancer also takes the backups. */
function namedZones(): Topology {
  const topology = pair();
  const names = ['nl', 'ams', 'rtm', 'utr'];
  return {
    ...topology,
    cluster: { ...topology.cluster, endpoint: '10.0.0.10' },
    failureDomains: topology.failureDomains.map((each, at) => ({ ...each, name: names[at] ?? '' })),
    etcdClusters: topology.etcdClusters.map((etcd) => ({
      ...etcd,
      backupTarget: 'root@10.0.0.11:/srv',
    })),
  };
}

/** The template with a witness in the lab's network, without the hosts that `unneeded` matches. */
function witness(unneeded = /^$/): Topology {
  const topology = without(small('two-sites-witness'), unneeded);
  return {
    ...topology,
    hosts: topology.hosts.map((host) => ({
      ...host,
      addresses: host.addresses.map((each) => each.replace(/^10\.0\.\d+/, '10.0.0')),
    })),
    network: { ...topology.network, hostSubnets: [{ cidr: '10.0.0.0/24', stretched: true }] },
  };
}

/** One master in each data centre, which uses all three members. */
function witnessWithAllMembers(): Topology {
  const topology = witness(/^(?:master|etcd)-[24]/);
  return withEtcdLinksToCluster(topology, topology.etcdClusters[0]!);
}

/** The design after the fix that Quorate offers for a witness. */
export function withOwnMembers(topology: Topology): Topology {
  const draft = new DesignDraft(indexTopology(topology));
  linkMastersToOwnMembers(draft, topology.etcdClusters[0]!);
  return draft.index.topology;
}

function witnessGrown(): Topology {
  const index = indexTopology(witness());
  const grown = runCommands(index.topology, planAddSimilarHost(index, index.controlPlanes[0]!)!);
  const hosts = grown.hosts.map((host) =>
    index.hosts.has(host.id) ? host : { ...host, addresses: ['10.0.0.25'] },
  );
  return withOnlyPlaceholders({ ...grown, hosts }, []);
}

const nodeProxy = { id: 'proxy', name: 'node-proxy', software: 'haproxy', port: 6443 } as const;

export const wholeDesigns: ReadonlyMap<string, () => Topology> = new Map([
  ['one-master', () => small('single-master')],
  ['default', () => inRelease('stacked-3-zones')],
  // The design of docs/first-cluster.md, with the lab's release and addresses.
  ['tutorial', () => readLabDesign(path.join(scriptFolder, 'tutorial.topology.yaml')).topology],
  ['pair', pair],
  ['named-zones', namedZones],
  ['pair-begun', withoutWorkers],
  ['handwritten', () => withGoaway(withoutWorkers())],
  ['audited', audited],
  ['dns-name', () => behind({ kind: 'dns', id: 'name', name: 'api-name', port: 6443 }, /^lb-/)],
  ['pair-moved', pairMoved],
  ['one-balancer', oneBalancer],
  ['address-kept', smallestPair],
  ['external-etcd', externalEtcd],
  ['nginx-external-etcd', () => withNginx(externalEtcd())],
  ['vip-on-masters', () => small('lb-on-masters', labReleases.newer)],
  ['vip-on-masters-older', () => small('lb-on-masters', labReleases.older)],
  ['node-proxies', () => behind({ kind: 'node-proxy', ...nodeProxy }, /^lb-/)],
  ['bank', bank],
  ['witness', witness],
  ['witness-grown', witnessGrown],
  ['witness-all-members', witnessWithAllMembers],
]);
