import type { Scenario } from '../../verdict/analysis/verdict.ts';
import { templates } from '../../design/model/templates/registry.ts';
import type { Component, Topology } from '../../design/model/topology.ts';
import { AWKWARD_PIECES } from '../generators/awkward-text.ts';
import { topology, type TopologyBuilder } from '../topology-builder.ts';

/** A design that is hard to draw, with an optional failure scenario. */
export interface PictureDesign {
  readonly design: Topology;
  readonly scenario?: Scenario;
}

const stackedBuilder = (): TopologyBuilder =>
  topology().zones(3).loadBalancers(2).stacked(3).workers(3).vip('10.0.0.100');
const externalBuilder = (): TopologyBuilder =>
  topology().zones(3).loadBalancers(2).controlPlanes(3).externalEtcd(3).vip('10.0.0.100');

/** Sets what each load balancer forwards to, by the numbers of the masters. */
const withBalancerTargets = (builder: TopologyBuilder, ...targets: readonly number[][]): Topology =>
  builder
    .with((design) => {
      design.links = design.links.filter(({ kind }) => kind !== 'forwards');
      targets.forEach((masters, at) => {
        for (const master of masters) {
          const [from, to] = [`lb${at + 1}`, `m${master}`];
          design.links.push({ kind: 'forwards', id: `${from}-${to}`, from, to, mode: 'active' });
        }
      });
    })
    .build();

const componentById = (design: Topology, id: string): Component => {
  const found = design.components.find((component) => component.id === id);
  if (found === undefined) throw new Error(`No component ${id}.`);
  return found;
};

const withNames = (builder: TopologyBuilder, names: readonly string[]): Topology =>
  builder
    .with((design) => {
      const all = [
        design.metadata,
        ...design.failureDomains,
        ...design.hosts,
        ...design.components,
        ...design.endpoints,
      ];
      all.forEach((element, at) => {
        element.name = names[at % names.length] ?? '';
      });
    })
    .build();

const chinese = [
  '三个可用区的高可用控制平面',
  '可用区甲',
  '可用区乙',
  '可用区丙（备用机房）',
  '负载均衡1',
  '主控节点1',
  '生产环境工作节点1',
];
const long = ['a', 'b', 'c', 'd'].map(
  (letter) => `prod-eu-central-1-kubernetes-control-plane-frankfurt-datacenter-${letter}`,
);

const cases: Readonly<Record<string, () => Topology>> = {
  'stacked masters': () => stackedBuilder().build(),
  'external etcd': () => externalBuilder().build(),
  'two zones swapped on the canvas': () =>
    stackedBuilder()
      .with((design) => {
        design.layout = {
          'zone-a': { x: 900, y: 0 },
          'zone-b': { x: 450, y: 8 },
          'zone-c': { x: 0, y: 0 },
        };
      })
      .build(),
  'no endpoint': () => topology().loadBalancers(1).stacked(3).build(),
  'load balancers outside the zones': () =>
    topology()
      .zones(3)
      .loadBalancers(2, { in: [] })
      .stacked(5)
      .workers(20)
      .vip('10.0.0.100')
      .build(),
  'thirty load balancers outside the zones': () =>
    topology().zones(3).loadBalancers(30, { in: [] }).stacked(3).vip('10.0.0.100').build(),
  'a load balancer on one master': () =>
    topology()
      .zones(3)
      .loadBalancers(1, { in: ['zone-b'] })
      .stacked(3)
      .vip('10.0.0.100')
      .with((design) => {
        design.components.push({
          ...componentById(design, 'lb1'),
          id: 'lb2',
          name: 'lb-2',
          host: 'host-m1',
        });
        for (const to of ['m1', 'm2', 'm3']) {
          design.links.push({ kind: 'forwards', id: `lb2-${to}`, from: 'lb2', to, mode: 'active' });
        }
      })
      .build(),
  'load balancers on the masters': () =>
    topology().zones(3).stacked(3).loadBalancersOnMasters().vip('10.0.0.100').build(),
  'two sets of targets': () => withBalancerTargets(stackedBuilder(), [1, 2], [2, 3]),
  'three sets of targets': () =>
    withBalancerTargets(
      topology().zones(3).loadBalancers(3).stacked(5).vip('10.0.0.100'),
      [1, 2, 3],
      [2, 3, 4],
      [3, 4, 5],
    ),
  'eight sets of targets': () =>
    withBalancerTargets(
      topology().loadBalancers(8).stacked(8).vip('10.0.0.100'),
      ...[1, 2, 3, 4, 5, 6, 7, 8].map((n) => [n, (n % 8) + 1]),
    ),
  'masters without requests': () =>
    withBalancerTargets(
      topology().zones(3).loadBalancers(2).stacked(5).vip('10.0.0.100'),
      [1, 2, 3],
      [1, 2, 3],
    ),
  'hosts without a zone': () =>
    topology()
      .zones(2)
      .loadBalancers(2)
      .stacked(2)
      .host('spare')
      .host('witness')
      .vip('10.0.0.100')
      .build(),
  'racks in zones': () =>
    topology()
      .zones(2)
      .domain('rack', 'rack-1', 'zone-a')
      .domain('rack', 'rack-2', 'zone-a')
      .domain('rack', 'rack-3', 'zone-b')
      .loadBalancers(2)
      .stacked(3, { in: ['rack-1', 'rack-2', 'rack-3'] })
      .vip('10.0.0.100')
      .build(),
  'racks alone': () =>
    topology()
      .domain('rack', 'rack-1')
      .domain('rack', 'rack-2')
      .domain('rack', 'rack-3')
      .stacked(3, { in: ['rack-1', 'rack-2', 'rack-3'] })
      .kubeVip('10.0.0.100')
      .build(),
  'two regions': () =>
    topology()
      .domain('region', 'europe-west')
      .domain('region', 'us-east')
      .zones(3, 'europe-west')
      .zones(3, 'us-east')
      .loadBalancers(2, { in: ['zone-a', 'zone-d'] })
      .stacked(6)
      .workers(12)
      .vip('10.0.0.100')
      .build(),
  'an address for each region': () =>
    topology()
      .domain('region', 'region-1')
      .domain('region', 'region-2')
      .zones(2, 'region-1')
      .zones(2, 'region-2')
      .loadBalancers(4)
      .stacked(4)
      .vip('10.0.0.100', { members: ['lb1', 'lb2'] })
      .vip('10.0.1.100', { members: ['lb3', 'lb4'] })
      .build(),
  'seven zones': () =>
    topology().zones(7).loadBalancers(2).stacked(7).workers(7).vip('10.0.0.100').build(),
  'ten zones': () =>
    topology().zones(10).loadBalancers(2).stacked(7).workers(10).vip('10.0.0.100').build(),
  'one zone': () => topology().zones(1).loadBalancers(2).stacked(3).vip('10.0.0.100').build(),
  'a DNS name beside an address': () =>
    stackedBuilder()
      .with((design) => {
        design.endpoints.push({ kind: 'dns', id: 'dns', name: 'admin-api' });
        for (const to of ['m1', 'm2', 'm3']) {
          design.links.push({ kind: 'forwards', id: `dns-${to}`, from: 'dns', to, mode: 'active' });
        }
      })
      .build(),
  'a DNS name before the load balancers': () =>
    stackedBuilder()
      .with((design) => {
        design.endpoints.push({ kind: 'dns', id: 'dns', name: 'api' });
        for (const to of ['lb1', 'lb2']) {
          design.links.push({ kind: 'forwards', id: `dns-${to}`, from: 'dns', to, mode: 'active' });
        }
      })
      .build(),
  'two clusters of etcd': () =>
    externalBuilder()
      .with((design) => {
        const [first] = design.etcdClusters;
        if (first === undefined) return;
        design.hosts.push(
          ...[1, 2, 3].map((n) => ({
            ...design.hosts[0],
            id: `host-v${n}`,
            name: `events-${n}`,
            addresses: [`10.0.9.${n}`],
            interface: 'eth0',
            failureDomain: ['zone-a', 'zone-b', 'zone-c'][n - 1] ?? 'zone-a',
          })),
        );
        for (const n of [1, 2, 3]) {
          design.components.push({
            kind: 'etcd',
            id: `v${n}`,
            host: `host-v${n}`,
            name: `events-${n}`,
          });
          design.links.push({ kind: 'stores-in', id: `m${n}-events`, from: `m${n}`, to: 'events' });
        }
        design.etcdClusters.push({
          ...first,
          id: 'events',
          name: 'etcd-events',
          members: [1, 2, 3].map((n) => ({ component: `v${n}`, learner: false })),
        });
      })
      .build(),
  'one etcd cluster on masters and other hosts': () =>
    topology()
      .zones(3)
      .stacked(3)
      .host('etcd-4', 'zone-a')
      .host('etcd-5', 'zone-b')
      .cloudLoadBalancer()
      .with((design) => {
        for (const n of [4, 5]) {
          design.components.push({
            kind: 'etcd',
            id: `e${n}`,
            host: `host-etcd-${n}`,
            name: `etcd-${n}`,
          });
          design.etcdClusters[0]?.members.push({ component: `e${n}`, learner: n === 5 });
        }
      })
      .build(),
  'etcd on some masters': () =>
    topology().zones(3).stacked(3).controlPlanes(2).loadBalancers(2).vip('10.0.0.100').build(),
  'each master uses one member': () =>
    externalBuilder()
      .with((design) => {
        design.links = design.links.map((link) =>
          link.kind === 'stores-in' ? { ...link, to: link.from.replace('m', 'e') } : link,
        );
      })
      .build(),
  'everything on one host': () =>
    topology()
      .stacked(1)
      .with((design) => {
        design.components.push({ kind: 'worker', id: 'w1', host: 'host-m1', name: 'worker' });
        design.endpoints.push({ kind: 'direct', id: 'api', name: 'api' });
        design.links.push({
          kind: 'forwards',
          id: 'api-m1',
          from: 'api',
          to: 'm1',
          mode: 'active',
        });
      })
      .build(),
  '40 hosts': () =>
    topology().zones(3).loadBalancers(2).stacked(3).workers(35).vip('10.0.0.100').build(),
  '100 hosts': () =>
    topology()
      .zones(3)
      .loadBalancers(5)
      .controlPlanes(7)
      .externalEtcd(7)
      .workers(81)
      .vip('10.0.0.100')
      .build(),
  '100 hosts without zones': () =>
    topology()
      .loadBalancers(4)
      .controlPlanes(9)
      .externalEtcd(7)
      .workers(80)
      .vip('10.0.0.100')
      .build(),
  'Chinese names': () => withNames(stackedBuilder(), chinese),
  'long names': () => withNames(externalBuilder(), long),
  'awkward names': () => withNames(stackedBuilder(), AWKWARD_PIECES),
};

const failures: Readonly<Record<string, PictureDesign>> = {
  'a failed zone': { design: externalBuilder().build(), scenario: { failed: ['zone-a'] } },
  'a failed master': { design: stackedBuilder().build(), scenario: { failed: ['host-m2'] } },
  'failed processes and an endpoint': {
    design: stackedBuilder().build(),
    scenario: { failed: ['m1:kube-apiserver', 'e3', 'lb2', 'vip'] },
  },
  'a VIP that has moved': { design: stackedBuilder().build(), scenario: { failed: ['host-lb1'] } },
  'two failed zones': {
    design: stackedBuilder().build(),
    scenario: { failed: ['zone-a', 'zone-b'] },
  },
  'an isolated zone': {
    design: stackedBuilder().build(),
    scenario: { failed: [], cuts: [['zone-b']] },
  },
  'an isolated host': {
    design: externalBuilder().build(),
    scenario: { failed: [], cuts: [['host-e1']] },
  },
  'two zones without a connection': {
    design: externalBuilder().build(),
    scenario: { failed: [], cuts: [['zone-a', 'zone-c']] },
  },
};

/** Every template, and designs that are hard to draw. */
export const pictureDesigns: Readonly<Record<string, PictureDesign>> = Object.fromEntries([
  ...templates.map(({ id, build }): [string, PictureDesign] => [id, { design: build() }]),
  ...Object.entries(cases).map(([name, make]): [string, PictureDesign] => [
    name,
    { design: make() },
  ]),
  ...Object.entries(failures),
]);
