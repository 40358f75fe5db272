import { expect, it } from 'vitest';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { topology } from '../../testing/topology-builder.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';

const template = (id: string): Topology | undefined => templateById(id)?.build();

const sentenceOf = (design = topology().build(), language: 'en' | 'zh' = 'en'): string =>
  printedVerdict(design, language);

it.each([
  ['vrrp-pair', 'No verdict yet: the design has no masters.'],
  ['single-master', 'Fails if master-1 is lost.'],
  [
    'stacked-3-zones',
    'Survives the loss of any one host or zone. Needs one VLAN across zone-a and zone-b, and independent links between zone-a, zone-b and zone-c. During a zone outage, one more failure could take the API down.',
  ],
  [
    'stacked-5-2-2-1',
    'Survives the loss of any two hosts or one zone. Needs one VLAN across zone-a, zone-b and zone-c, and independent links between zone-a, zone-b and zone-c. During a zone outage, one more failure could take the API down.',
  ],
  [
    'bad-two-zones-2-1',
    'Fails if zone-a is lost: etcd loses quorum (1 of 3 members left). Survives the loss of any one host.',
  ],
])('says of %s: %s', (id, expected) => {
  expect(sentenceOf(template(id))).toBe(expected);
});

it('says the same in Chinese', () => {
  expect(sentenceOf(template('bad-two-zones-2-1'), 'zh')).toBe(
    'zone-a 故障时，API 停止服务：etcd 失去法定人数（3 个成员只剩 1 个）。能承受任意 1 台主机故障。',
  );
  expect(sentenceOf(template('stacked-3-zones'), 'zh')).toBe(
    '能承受任意 1 台主机或 1 个可用区故障。前提：zone-a 和 zone-b 在同一 VLAN，且 zone-a、zone-b 和 zone-c 之间有独立链路。一个可用区故障期间，再有故障就可能使 API 停止服务。',
  );
});

it('says how long clients wait for a dead address', () => {
  const design = topology()
    .loadBalancers(2)
    .stacked(3)
    .with(({ endpoints, links }) => {
      endpoints.push({ kind: 'dns', id: 'dns', name: 'api' });
      for (const to of ['lb1', 'lb2']) {
        links.push({ kind: 'forwards', id: `dns-${to}`, from: 'dns', to, mode: 'active' });
      }
    })
    .build();
  expect(sentenceOf(design)).toBe(
    'Survives the loss of any one host. kubectl and kubelets wait up to 15 s for each unreachable address, and 45 s on open connections. Other clients may behave differently.',
  );
});

it('names etcd if kube-vip gives up its address only because of that', () => {
  const design = topology()
    .zones(3)
    .stacked(4)
    .kubeVip('10.0.0.100')
    .oneSegment()
    .with(({ hosts, failureDomains }) => {
      const zones = failureDomains.filter(({ kind }) => kind === 'zone');
      hosts.forEach((host, at) => (host.failureDomain = zones[at % 3]?.id));
    })
    .build();
  expect(sentenceOf(design)).toMatch(
    /^Fails if \S+ is lost: etcd loses quorum \(2 of 4 members left\)\. Survives the loss of any one host\./,
  );
});

it('has no verdict for a sketch', () => {
  expect(sentenceOf(topology().controlPlanes(3).build())).toBe(
    'No verdict yet: the design has no etcd.',
  );
});

it('says what it assumes, because nobody knows it', () => {
  const deleted = (...masters: readonly string[]) =>
    sentenceOf(
      topology()
        .stacked(3)
        .loadBalancers(2)
        .vip('10.0.0.100')
        .with(({ hosts }) => {
          for (const host of hosts) {
            if (!masters.includes(host.id)) continue;
            host.faults = [{ kind: 'not-a-node', place: 'members.json:7', about: host.name }];
          }
        })
        .build(),
    );
  expect(deleted('host-m3')).toBe(
    'Fails if master-1 or master-2 is lost, unless “master-3” is still running. If so: Survives the loss of any one host.',
  );
  expect(deleted('host-m2', 'host-m3')).toMatch(/^The API is unavailable, unless “master-/);
});

it.each([
  [
    'a VIP without an address',
    topology().stacked(3).loadBalancers(2).vip(''),
    'Survives the loss of any one host.',
  ],
  [
    'kube-vip without one, and no endpoint',
    topology().cluster({ endpoint: '' }).zones(3).stacked(3).kubeVip('').oneSegment(),
    'Survives the loss of any one host or zone. Needs one VLAN across zone-a, zone-b and zone-c, and independent links between zone-a, zone-b and zone-c. During a zone outage, one more failure could take the API down.',
  ],
  [
    'no endpoint in front of a VIP',
    topology().cluster({ endpoint: ' ' }).stacked(3).loadBalancers(2).vip('10.0.0.100'),
    'Survives the loss of any one host.',
  ],
  [
    'a host without an address, and a fatal zone',
    topology()
      .zones(2)
      .stacked(3)
      .loadBalancers(2)
      .vip('10.0.0.100')
      .oneSegment()
      .with(({ hosts }) => Object.assign(hosts[0] ?? {}, { addresses: [] })),
    'Fails if zone-a is lost: etcd loses quorum (1 of 3 members left). Survives the loss of any one host.',
  ],
  [
    'a VIP whose address exists, but is unknown',
    topology()
      .stacked(3)
      .loadBalancers(2)
      .vip('')
      .with(({ checks }) => {
        checks.unknown = [{ fact: 'vip-address', element: 'vip' }];
      }),
    'Survives the loss of any one host.',
  ],
  [
    'a missing address that somebody accepts',
    topology()
      .stacked(3)
      .loadBalancers(2)
      .vip('')
      .with(({ checks }) => {
        checks.waivers = [{ rule: 'lb/vip-missing', severity: 'off', reason: 'reserved by IPAM' }];
      }),
    'Survives the loss of any one host.',
  ],
])('is about the topology, so it is the same for %s', (_, design, expected) => {
  expect(sentenceOf(design.build())).toBe(expected);
});

it('does not say that no working master is left if the endpoint only misses the others', () => {
  const design = topology()
    .stacked(3)
    .with(({ endpoints, links, cluster }) => {
      cluster.endpoint = 'api.example.com';
      endpoints.push({ id: 'api', kind: 'direct', name: 'api' });
      links.push({ id: 'to-first', kind: 'forwards', from: 'api', to: 'm1', mode: 'active' });
    })
    .build();
  expect(sentenceOf(design)).toMatch(
    /master-1 is lost: the API endpoint does not point to any other master/,
  );
});

it('names the hypervisor that has the whole control plane', () => {
  const design = topology()
    .domain('hypervisor', 'pve-a')
    .stacked(3, { in: ['pve-a'] })
    .kubeVip('10.0.0.100');
  expect(sentenceOf(design.build())).toBe(
    'Fails if pve-a is lost: no etcd members are left. Survives the loss of any one host.',
  );
});

it.each([
  ['haproxy', 'HAProxy'],
  ['nginx', 'NGINX'],
] as const)('names %s if nothing notices that it stops', (software, program) => {
  const design = topology()
    .stacked(3)
    .loadBalancers(2, { software })
    .vip('10.0.0.100', { check: 'none' })
    .build();
  expect(sentenceOf(design)).toBe(
    `Fails if ${program} on lb-1 stops. Survives the complete failure of any one host.`,
  );
  expect(sentenceOf(design, 'zh')).toContain(`lb-1 上的 ${program} 退出时，API 停止服务。`);
});

it('names the cause of the hosts that it lists, and then the others', () => {
  const design = topology().controlPlanes(2).externalEtcd(2).loadBalancers(1).vip('10.0.0.100');
  expect(sentenceOf(design.build())).toBe(
    'Fails if etcd-1 or etcd-2 is lost: etcd loses quorum (1 of 2 members left). Also fails if lb-1 is lost.',
  );
});

it.each([
  [
    'the one zone of a design',
    topology().zones(1).stacked(3),
    /^Survives the loss of any one host\.$/,
  ],
  [
    'that zone next to an empty one',
    topology()
      .zones(2)
      .stacked(3, { in: ['zone-a'] }),
    /^Survives/,
  ],
  [
    'the zone of the masters, if workers are elsewhere',
    topology().zones(1).stacked(3).workers(1, { in: [] }),
    /^Fails if zone-a/,
  ],
  [
    'the one rack of a design',
    topology()
      .domain('rack', 'r1')
      .stacked(3, { in: ['r1'] }),
    /^Fails if r1/,
  ],
])('judges the loss of %s', (_, design, expected) => {
  expect(sentenceOf(design.kubeVip('10.0.0.100').build())).toMatch(expected);
});

it('counts a load balancer of the company with one device as a single loss', () => {
  const design = topology()
    .stacked(3)
    .externalLoadBalancer([], { devices: [{ name: 'f5-1' }] });
  expect(sentenceOf(design.build())).toMatch(
    /^Fails if f5 is lost: f5 has no working device left\./,
  );
});

it('does not say that no load balancer is left if clients only do not use the other one', () => {
  expect(sentenceOf(topology().stacked(3).loadBalancers(2).build())).toBe(
    'Fails if lb-1 is lost: clients connect only to lb-1.',
  );
});

it('repeats a number if the counts of the losses differ', () => {
  const zones = ['zone-a', 'zone-a', 'zone-b', 'zone-b', 'zone-c'];
  const racks = zones.map((_, at) => `rack-${at}`);
  const design = racks
    .reduce((builder, rack, at) => builder.domain('rack', rack, zones[at]), topology().zones(3))
    .stacked(5, { in: racks })
    .loadBalancers(3, { in: ['rack-0', 'rack-2', 'rack-4'] })
    .vip('10.0.0.100');
  expect(sentenceOf(design.build())).toContain('any two hosts, two racks or one zone');
});
