import { beforeAll, describe, expect, it } from 'vitest';
import { readSampleDocument } from '../../testing/imports/seed-page.ts';
import { languages, renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { ImportedDesign } from '../importer.ts';
import { importMermaidFile } from './mermaid-file.ts';
import { parseFlowchart } from './parse/flowchart-parser.ts';

async function importPage(page: string): Promise<ImportedDesign[]> {
  const candidates = await importMermaidFile(page, 'page.md');
  return candidates.map(({ result }) => {
    if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
    return result.design;
  });
}

async function importLines(...lines: string[]): Promise<ImportedDesign> {
  const [only] = await importPage(['```mermaid', ...lines, '```'].join('\n'));
  if (only === undefined) throw new Error('no design');
  return only;
}

async function importErrorOf(...lines: string[]): Promise<string> {
  const page = ['```mermaid', ...lines, '```'].join('\n');
  const [only] = await importMermaidFile(page, 'page.md');
  if (only === undefined || only.result.ok) throw new Error('was read');
  return renderMessage(only.result.failure.message, 'en');
}

/** `host: component(kind) …` for each host, in order. */
function hostSummariesOf({ hosts, components }: Topology): string[] {
  return hosts.map((host) => {
    const on = components.filter((component) => component.host === host.id);
    return `${host.name}: ${on.map(({ name, kind }) => `${name}(${kind})`).join(' ')}`;
  });
}

/** `from>to` by name, `~` for standby. */
function linkSummariesOf(topology: Topology): string[] {
  const name = (id: string): string =>
    [...topology.components, ...topology.endpoints, ...topology.etcdClusters].find(
      (element) => element.id === id,
    )?.name ?? id;
  return topology.links.map(
    (link) =>
      `${name(link.from)}${link.kind === 'forwards' && link.mode === 'standby' ? '~' : '>'}${name(link.to)}`,
  );
}

function etcdSummariesOf(topology: Topology): string[] {
  return topology.etcdClusters.map(
    ({ name, placement, members }) =>
      `${name} ${placement}: ${members
        .map(({ component }) => topology.components.find(({ id }) => id === component)?.name)
        .join(' ')}`,
  );
}

function notesOf({ notes }: ImportedDesign): string {
  return notes.map((note) => renderMessage(note, 'en')).join('\n');
}

beforeAll(async () => {
  // Loads Mermaid, which takes a while on a busy machine.
  await parseFlowchart('flowchart LR\n a');
});

it('names a component after its host if its own box contains only the role', async () => {
  const { topology } = await importLines(
    'flowchart LR',
    ...[1, 2].flatMap((n) => [
      `subgraph node-${n}`,
      `subgraph m${n}[master]`,
      `a${n}([api server])`,
      'end',
      `subgraph store-${n}`,
      `d${n}[(etcd)]`,
      'end',
      'end',
    ]),
  );
  expect(hostSummariesOf(topology)).toEqual([
    'node-1: node-1(control-plane) store-1(etcd)',
    'node-2: node-2(control-plane) store-2(etcd)',
  ]);
});

describe('reference drawings', () => {
  it('opens the VRRP pair', async () => {
    const [pair] = await importPage(readSampleDocument());
    if (pair === undefined) throw new Error('no design');
    const { topology } = pair;
    expect(hostSummariesOf(topology)).toEqual([
      'lb1: LB1(load-balancer)',
      'lb2: LB2(load-balancer)',
    ]);
    expect(topology.components.map((c) => c.kind === 'load-balancer' && c.priority)).toEqual([
      110, 100,
    ]);
    expect(topology.endpoints).toEqual([
      expect.objectContaining({ kind: 'vip', address: '', members: ['lb-1', 'lb-2'] }),
    ]);
    expect(topology.links).toEqual([]);
    expect(notesOf(pair)).toMatch('could mean either HAProxy or NGINX. HAProxy is assumed');
    expect(notesOf(pair)).toMatch('The diagram has no address for VIP vip-1');
    expect(notesOf(pair)).toMatch('LB1 110, LB2 100');
  });

  it('opens the active and the standby load balancer', async () => {
    const [, traffic] = await importPage(readSampleDocument());
    if (traffic === undefined) throw new Error('no design');
    const { topology } = traffic;
    expect(hostSummariesOf(topology).toSorted()).toEqual([
      'loadbalancer1: loadbalancer1(load-balancer)',
      'loadbalancer2: loadbalancer2(load-balancer)',
      'master1: master1(control-plane)',
      'master2: master2(control-plane)',
      'master3: master3(control-plane)',
    ]);
    expect(linkSummariesOf(topology)).toEqual([
      'loadbalancer1>master1',
      'loadbalancer1>master2',
      'loadbalancer1>master3',
      'loadbalancer2~master1',
      'loadbalancer2~master2',
      'loadbalancer2~master3',
    ]);
    expect(topology.endpoints).toEqual([
      expect.objectContaining({ kind: 'vip', address: '', members: ['lb-1', 'lb-2'] }),
    ]);
    expect(notesOf(traffic)).toMatch('no VIP for loadbalancer1, loadbalancer2. vip-1 is assumed');
    expect(notesOf(traffic)).toMatch('not show etcd for master1, master2, master3');
  });

  it('opens the stacked masters', async () => {
    const topology = (await importPage(readSampleDocument()))[2]?.topology;
    if (topology === undefined) throw new Error('no design');
    expect(hostSummariesOf(topology)).toEqual([
      ...[1, 2, 3].map((n) => `node${n}: master${n}(control-plane) etcd-node${n}(etcd)`),
      'lb: LB(load-balancer)',
    ]);
    expect(etcdSummariesOf(topology)).toEqual(['etcd stacked: etcd-node1 etcd-node2 etcd-node3']);
    expect(linkSummariesOf(topology)).toEqual(['LB>master1', 'LB>master2', 'LB>master3']);
    expect(topology.endpoints).toEqual([]);
  });

  it('opens the masters with an external cluster', async () => {
    const topology = (await importPage(readSampleDocument()))[3]?.topology;
    if (topology === undefined) throw new Error('no design');
    expect(hostSummariesOf(topology)).toEqual([
      ...[1, 2, 3].map((n) => `master${n}: service${n}(control-plane)`),
      'lb: LB(load-balancer)',
      ...[1, 2, 3].map((n) => `node${n}: node${n}(etcd)`),
    ]);
    expect(etcdSummariesOf(topology)).toEqual(['db-cluster external: node1 node2 node3']);
    expect(linkSummariesOf(topology)).toEqual([
      ...[1, 2, 3].map((n) => `LB>service${n}`),
      ...[1, 2, 3].map((n) => `service${n}>db-cluster`),
    ]);
  });

  it('uses the headings as names, and explains every element in both languages', async () => {
    for (const { name, topology, elements, notes } of await importPage(readSampleDocument())) {
      expect(name).toMatch(/高可用|ETCD/);
      expect(topology.metadata.name).toBe(name);
      const ids = elements.map(({ id }) => id);
      expect(ids.toSorted()).toEqual(
        [...topology.hosts, ...topology.components, ...topology.etcdClusters, ...topology.endpoints]
          .map(({ id }) => id)
          .toSorted(),
      );
      for (const text of [...elements.map(({ evidence }) => evidence), ...notes]) {
        for (const language of languages) {
          expect(renderMessage(text, language)).not.toMatch(/\{\w+\}|undefined/);
        }
      }
    }
  });
});

describe('other drawings', () => {
  it('reads addresses, zones and a VIP from a Chinese drawing', async () => {
    const { topology } = await importLines(
      'graph TB',
      'client[客户端] --> vip((虚拟IP<br/>10.0.0.100))',
      'vip --> lba[负载均衡1 10.0.0.11] & lbb[负载均衡2 10.0.0.12]',
      'subgraph az1[可用区A]',
      '  subgraph h1[主节点1 10.0.1.11]',
      '    api1[kube-apiserver]',
      '    e1[(etcd)]',
      '  end',
      'end',
      'subgraph az2[可用区B]',
      '  subgraph h2[主节点2]',
      '    api2[kube-apiserver]',
      '    e2[(etcd)]',
      '  end',
      '  w1[工作节点1]',
      'end',
      'lba & lbb --> api1 & api2',
      'h1 --- h2',
    );
    expect(topology.failureDomains.map(({ kind, name }) => [kind, name])).toEqual([
      ['zone', '可用区A'],
      ['zone', '可用区B'],
    ]);
    expect(
      topology.hosts.map(({ name, addresses, failureDomain }) => [
        name,
        addresses[0],
        failureDomain,
      ]),
    ).toEqual([
      ['lb-1', '10.0.0.11', undefined],
      ['lb-2', '10.0.0.12', undefined],
      ['master-1', '10.0.1.11', 'zone-1'],
      ['master-2', undefined, 'zone-2'],
      ['worker-1', undefined, 'zone-2'],
    ]);
    expect(topology.endpoints).toEqual([
      expect.objectContaining({ kind: 'vip', address: '10.0.0.100', members: ['lb-1', 'lb-2'] }),
    ]);
    expect(etcdSummariesOf(topology)).toEqual(['etcd stacked: master-1 master-2']);
  });

  it('reads load balancers on the hosts of masters', async () => {
    const read = await importLines(
      'flowchart TD',
      ...[1, 2].flatMap((n) => [
        `subgraph node${n}`,
        `  ha${n}[haproxy]`,
        `  ka${n}[keepalived]`,
        `  api${n}[kube-apiserver]`,
        `  etcd${n}[(etcd)]`,
        'end',
      ]),
      'ha1 & ha2 --> api1 & api2',
      'ka1 <-. VRRP .-> ka2',
    );
    expect(hostSummariesOf(read.topology)).toEqual(
      [1, 2].map((n) => `node${n}: node${n}(load-balancer) node${n}(control-plane) node${n}(etcd)`),
    );
    expect(
      read.topology.components.flatMap((c) => (c.kind === 'load-balancer' ? [c.port] : [])),
    ).toEqual([8443, 8443]);
    expect(notesOf(read)).toMatch('Port 8443 is assumed for node1, node2');
    expect(read.topology.endpoints).toHaveLength(1);
  });

  it('reads kube-vip, cloud load balancers and links to single etcd members', async () => {
    const { topology } = await importLines(
      'graph LR',
      'users --> nlb[AWS NLB] --> cp1[Control Plane 1] & cp2[Control Plane 2]',
      'kv[kube-vip 10.0.0.5] --> cp1 & cp2',
      'subgraph etcd cluster',
      'e0[(etcd-0)]',
      'e1[(etcd-1)]',
      'end',
      'cp1 --> e0',
      'cp2 --> e0 & e1',
    );
    expect(linkSummariesOf(topology)).toEqual([
      'AWS NLB>Control Plane 1',
      'AWS NLB>Control Plane 2',
      'Control Plane 1>etcd-0',
      'Control Plane 2>etcd cluster',
    ]);
    expect(topology.endpoints.map(({ kind }) => kind)).toEqual(['kube-vip', 'cloud-lb']);
    expect(topology.endpoints[1]).toMatchObject({ provider: 'aws' });
    expect(topology.cluster.environment).toBe('on-premises');
  });

  it('takes the cloud of the only endpoint as the environment', async () => {
    const { topology } = await importLines(
      'graph LR',
      'nlb[AWS NLB] --> cp1[Control Plane 1] & cp2[Control Plane 2]',
    );
    expect(topology.cluster.environment).toBe('aws');
  });

  it.each(['F5 BIG-IP', 'Citrix ADC', 'NetScaler', 'Hardware load balancer', '硬件负载均衡'])(
    'reads %s as an external load balancer',
    async (label) => {
      const { topology } = await importLines(
        'graph LR',
        `lb["${label}<br/>10.0.0.5"] --> m1[Master 1] & m2[Master 2]`,
      );
      expect(topology.endpoints).toMatchObject([{ kind: 'external-lb', address: '10.0.0.5' }]);
      expect(linkSummariesOf(topology)).toHaveLength(2);
    },
  );

  it.each(['proxy on each node local', 'NGINX on every node', 'KubePrism', '节点本地代理'])(
    'reads %s as a proxy on each node',
    async (label) => {
      const { topology } = await importLines(
        'graph LR',
        `p["${label}"] --> m1[Master 1] & m2[Master 2]`,
      );
      expect(topology.endpoints).toMatchObject([{ kind: 'node-proxy' }]);
      expect(linkSummariesOf(topology)).toHaveLength(2);
    },
  );

  it('names what it omits and what is uncertain', async () => {
    const notes = notesOf(
      await importLines(
        'graph TD',
        'users[Users] --> lb[Load balancer] --> auth[Firewall] --> api[kube-apiserver 1]',
        'api --> db[etcd 集群]',
        'lb --> db',
      ),
    );
    expect(notes).toMatch('saved as notes: Users, Firewall');
    expect(notes).toMatch('no line from Load balancer to a master');
    expect(notes).toMatch('The label of etcd 集群 is plural');
    expect(notes).toMatch('skipped: Load balancer → etcd 集群');
  });

  it.each([
    ['shows layers', ['lb[Load balancer] --> f[Firewall] --> api[kube-apiserver] --> db[etcd]']],
    [
      'several clusters',
      ['v[VIP] --> a[Server 1] & b[Server 2]', 'a --> c[K8s cluster 1]', 'b --> d[K8s cluster 2]'],
    ],
    [
      'software components',
      [
        'subgraph Single binary',
        'api[kube-apiserver] --> db[etcd]',
        'end',
        'lb[load balancer controller] --> api',
      ],
    ],
  ])('refuses a drawing that has no hosts of one cluster: %s', async (reason, lines) => {
    expect(await importErrorOf('graph TD', ...lines)).toMatch(reason);
  });

  it('reads the programs after the name of a master', async () => {
    const { topology } = await importLines(
      'graph TD',
      'a[master-1 apiserver etcd]',
      'b[master-2 apiserver etcd]',
    );
    expect(topology.hosts.map(({ name }) => name)).toEqual(['master-1', 'master-2']);
    expect(topology.components.map(({ kind }) => kind)).toEqual([
      'control-plane',
      'etcd',
      'control-plane',
      'etcd',
    ]);
  });

  it('refuses drawings of something else', async () => {
    const web = ['flowchart TD', 'A[Load balancer] --> B[web server]', 'B --> D[(database)]'];
    expect(await importErrorOf(...web)).toMatch('not about a control plane');
    expect(await importErrorOf('flowchart TD', 'master --> feature --> master')).toMatch(
      'not about a control plane',
    );
    expect(await importErrorOf('flowchart TD', 'a --> b')).toMatch('not about a control plane');
    expect(await importErrorOf('pie', '"a": 1')).toMatch('This is a pie chart');
  });
});
