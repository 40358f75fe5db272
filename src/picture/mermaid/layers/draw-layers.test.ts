import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { templateById } from '../../../design/model/templates/registry.ts';
import { topologySchema, type Topology } from '../../../design/model/topology.ts';
import { designFromPastedHosts } from '../../../testing/edits/pasted-rows.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { ordinaryDesign } from '../../../testing/generators/ordinary-design.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { drawView } from '../registry.ts';

const textOf = (design: Topology): string => drawView(indexTopology(design), 'cluster', {}).text;
const linesOf = (design: Topology): string[] =>
  textOf(design)
    .split('\n')
    .map((line) => line.trim());
const withBalancerPair = () =>
  topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100', { name: 'api' });

it('draws one frame for each layer, and one arrow between neighbours', () => {
  expect(
    linesOf(withBalancerPair().workers(1).build()).filter(
      (line) => !/^(?:class|%%|direction|end|$)/.test(line),
    ),
  ).toEqual([
    'flowchart TD',
    'accTitle: Cluster',
    'accDescr: 2 load balancers, 3 masters, 3 etcd members, 1 worker',
    'subgraph layer-workers[Clients and workers]',
    'clients([Clients]):::worker',
    'worker-1("worker-1<br/>in zone-a"):::worker',
    'api(["api (VIP)<br/>10.0.0.100:6443"]):::endpoint',
    'subgraph layer-balancers["HAProxy, keepalived: needs 1 of 2"]',
    'lb-1["lb-1<br/>in zone-a"]:::balancer',
    'lb-2["lb-2<br/>in zone-b"]:::balancer',
    'subgraph layer-masters["Masters with etcd: needs 2 of 3"]',
    ...[1, 2, 3].map(
      (n) =>
        `master-${n}("master-${n}<br/>in zone-${'abc'[n - 1]}"):::master --- master-${n}-etcd[(etcd)]:::dbclass`,
    ),
    'layer-workers --> api',
    'api -->|held by one of these| layer-balancers',
    'layer-balancers -->|to any master| layer-masters',
  ]);
});

it('orders the members by location, so that 2 + 2 + 1 can be seen', () => {
  const text = textOf(topology().zones(3).controlPlanes(3).externalEtcd(5).build());
  expect(text.match(/\w(?="\)\]:::dbclass)/g)?.join('')).toBe('aabbc');
  expect(text).toContain('etcd (external): needs 3 of 5');
});

it.each([
  ['kube-vip -->|held by one of these| layer-masters', topology().stacked(3).kubeVip('10.0.0.5')],
  ['clients -->|directly to master-1| layer-masters', topology().stacked(3).workers(1).nodeProxy()],
  [
    '|"each via its own proxy<br/>(k3s agent)"| layer-masters',
    withBalancerPair().workers(1).cluster({ installer: 'k3s' }),
  ],
  [
    'Appliances: needs 1 of 2',
    topology().zones(2).stacked(3).externalLoadBalancer(['zone-a', 'zone-b']),
  ],
  [
    '|"• to lb-2<br/>• to lb-1 (standby)"|',
    withBalancerPair().with(({ components }) => Object.assign(components[1]!, { priority: 200 })),
  ],
])('says %s', (words, design) => {
  expect(textOf(design.build())).toContain(words);
});

it('names the masters of a load balancer that reaches only some', () => {
  const design = withBalancerPair().build();
  design.links = design.links.filter(({ from, to }) => from !== 'lb2' || to === 'm2');
  expect(linesOf(design)).toContain(
    'layer-balancers -->|"• lb-1 to all masters<br/>• lb-2 to master-2"| layer-masters',
  );
});

it('neither counts nor reaches an appliance that cannot take over', () => {
  const design = topology().zones(2).stacked(3).externalLoadBalancer(['zone-a', 'zone-b']).build();
  Object.assign(design.endpoints[0]!, { siteFailover: 'none' });
  expect(textOf(design)).toMatch(/Appliances: needs 1 of 1[^]*\|to f5-1\|/);
});

it('draws more than three workers as one shape, with a line for each site', () => {
  expect(textOf(withBalancerPair().workers(3).build())).toContain('worker-3("worker-3');
  expect(linesOf(withBalancerPair().workers(4).build())).toContain(
    'workers("4 workers<br/>2 in zone-a<br/>1 in zone-b<br/>1 in zone-c"):::worker',
  );
});

it('has neither the names nor the domain of workers that it counts', () => {
  const design = withBalancerPair().workers(200).build();
  for (const host of design.hosts) host.name += '.infra.corp.example';
  expect(textOf(design)).toContain('200 workers');
  expect(textOf(design)).not.toMatch(/worker-\d|infra/);
});

it('counts the workers of many racks in one shape', () => {
  const rows = Array.from({ length: 36 }, (_, at) => `w${at},A${at % 18},worker`);
  const design = designFromPastedHosts(
    ['name,rack,role', 'm1,A1,master', ...rows, 'spare,,worker'].join('\n'),
  );
  expect(textOf(design)).toContain('37 workers<br/>36 in 18 racks');
});

it('keeps the grouping that the design stores', () => {
  expect(
    textOf({ ...withBalancerPair().build(), views: { cluster: { grouping: 'host' } } }),
  ).not.toContain('zone-a');
});

const layersAndZones = (design: Topology): string[] => [
  textOf(design),
  drawView(indexTopology(design), 'failure-domains', { columns: true }).text,
];

it('draws the VIP that the verdict of a list assumes', () => {
  const rows = ['lb01,A,lb', 'lb02,B,lb', 'cp01,A,master', 'cp02,B,master', 'cp03,C,master'];
  for (const text of layersAndZones(designFromPastedHosts(['name,zone,role', ...rows].join('\n'))))
    expect(text).toContain('-->|"through a shared VIP<br/>(assumed)"|');
});

it('says that clients use only the load balancer that can hold their VIP', () => {
  const design = withBalancerPair().build();
  Object.assign(design.endpoints[0]!, { members: ['lb1'] });
  expect(textOf(design)).toMatch(/layer-balancers\[.*uses 1 of 2[^]*\|to lb-1\|/);
});

it('lets no arrow name just one load balancer if their frame needs any one of them', async () => {
  const fronts = ['unknown', 'none', 'sketch', 'vip', 'dns', 'direct'] as const;
  const choices = fc.record({
    front: fc.constantFrom(...fronts),
    reached: fc.integer({ min: 1, max: 3 }),
    namedHost: fc.option(fc.nat(2)),
  });
  const balanced = ordinaryDesign.filter(({ endpoints }) => endpoints[0]?.kind === 'vip');
  const count = countCases(20);
  await fc.assert(
    fc.property(balanced, choices, (built, { front, reached, namedHost }) => {
      const design = structuredClone(built);
      const { loadBalancers } = indexTopology(built);
      const members = loadBalancers.slice(0, reached).map(({ id }) => id);
      const { id, name } = design.endpoints[0]!;
      if (front === 'vip') Object.assign(design.endpoints[0]!, { members });
      else if (front === 'dns' || front === 'direct') {
        Object.assign(design, { endpoints: [{ id, name, kind: front }] });
        for (const to of members)
          design.links.push({ id: `to-${to}`, kind: 'forwards', from: id, to, mode: 'active' });
      } else {
        design.endpoints = [];
        design.cluster.endpoint = design.hosts[namedHost ?? -1]?.name ?? '';
      }
      if (front === 'unknown') design.checks.unknown = [{ fact: 'load-balancers' }];
      if (front === 'sketch') {
        design.components = design.components.filter(({ kind }) => kind !== 'control-plane');
        design.links = [];
      }
      const [layers = '', zones = ''] = layersAndZones(topologySchema.parse(design));
      const label = /-->\|"?(.*?)"?\| layer-balancers$/m.exec(layers)?.[1];
      fc.pre(label !== undefined && /layer-balancers\[.*needs 1 of [2-9]/.test(layers));
      count(layers);
      expect(label).not.toMatch(/^(?:directly )?to(?: |<br\/>)(?!any )[^,]*$/);
      expect(zones).not.toContain('directly to');
    }),
    { seed: 1, numRuns: 120 },
  );
});

it('draws etcd with a witness on the hosts that run it', () => {
  const index = indexTopology(templateById('two-sites-witness')!.build());
  for (const detail of ['roles', 'components'] as const) {
    const { text } = drawView(index, 'cluster', { detail });
    expect(text).toContain('Masters with etcd and a witness: needs 3 of 5');
    expect(text).not.toMatch(/external|on master-1/);
    const onHosts = detail === 'roles' ? / --- .*\[\(etcd\)\]/g : /^ {4}\S+\[\(etcd\)\]/gm;
    expect(text.match(onHosts)).toHaveLength(5);
  }
});

it('shows an inner location only if the verdict names it', () => {
  const placed = (...places: string[]) =>
    topology()
      .zones(3)
      .domain('hypervisor', 'titan', 'zone-a')
      .domain('hypervisor', 'atlas', 'zone-a')
      .stacked(3, { in: places })
      .kubeVip('10.0.0.100')
      .build();
  expect(textOf(placed('titan', 'zone-b', 'zone-c'))).not.toContain('titan');
  expect(textOf(placed('titan'))).toContain('on hypervisor titan');
});

it('joins a note to its host, and puts the others into one frame', () => {
  const notes = [
    { id: 'loan', text: 'On loan', on: 'host-lb1' },
    { id: 'fibre', text: 'Dark fibre', on: 'zone-a' },
  ];
  expect(textOf({ ...withBalancerPair().build(), notes })).toMatch(
    /lb-1 -\.- note1[^]*\[Notes\][^]*in zone-a:<br\/>Dark fibre/,
  );
});

it('says the DNS name of an endpoint once', () => {
  const design = withBalancerPair().dnsName(['lb1', 'lb2']).build();
  design.endpoints = [{ ...design.endpoints[1]!, name: design.cluster.endpoint }];
  expect(textOf(design)).toContain('"api.example.internal (DNS name)<br/>port 6443"');
});
