import { describe, expect, it } from 'vitest';
import { importFiles } from '../../testing/imports/imported.ts';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { inEnglish } from '../../testing/verdict/tell-scenario.ts';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { computeTolerance } from '../analysis/compute-tolerance.ts';
import { usualKubernetesVersion } from '../../design/model/releases/installers.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { applyFix } from '../diagnostics/fix.ts';
import { checkDesign } from '../diagnostics/run.ts';
import { questionOf } from '../unknown/questions.ts';
import { ruleById } from '../diagnostics/registry.ts';
import { answerFirstQuestion, conditionalVerdictText } from '../../testing/verdict/open-verdict.ts';

/** Three zones, with one load balancer in each of the first two. */
const vipAcrossZones = (
  addresses: readonly [string, string],
  vip: string,
  names = ['FRA-1', 'MUC-2'],
) =>
  topology()
    .zones(3)
    .stacked(3)
    .loadBalancers(2)
    .vip(vip)
    .with(({ hosts, failureDomains }) => {
      for (const [at, name] of names.entries()) {
        Object.assign(failureDomains[at] ?? {}, { name });
        const host = hosts.find(({ id }) => id === `host-lb${at + 1}`);
        Object.assign(host ?? {}, { addresses: [addresses[at]] });
      }
    });

describe('a VIP whose hosts may be in two subnets', () => {
  const both = 'Survives the loss of any one host or zone, if FRA-1 and MUC-2 share a VLAN.';

  it.each<[string, TopologyBuilder, string]>([
    ['in two zones', vipAcrossZones(['10.20.1.5', '10.20.2.5'], '10.20.1.100'), both],
    ['in the other order', vipAcrossZones(['10.20.2.5', '10.20.1.5'], '10.20.1.100'), both],
    ['with IPv6', vipAcrossZones(['2001:db8:1::5', '2001:db8:2::5'], '2001:db8:1::100'), both],
    [
      'with other names',
      vipAcrossZones(['192.0.2.5', '198.51.100.5'], '192.0.2.100', ['North', '机房二']),
      'Survives the loss of any one host or zone, if North and 机房二 share a VLAN.',
    ],
    [
      'without zones',
      topology()
        .stacked(3)
        .loadBalancers(2)
        .vip('10.0.1.9')
        .with(({ hosts }) => {
          Object.assign(hosts.at(-1) ?? {}, { addresses: ['10.0.1.8'] });
        }),
      'Survives the loss of any one host, if lb-2 and lb-1 are on the same subnet.',
    ],
    [
      'of masters with kube-vip',
      topology()
        .zones(3)
        .stacked(3)
        .kubeVip('10.0.0.100')
        .with(({ hosts }) => {
          Object.assign(hosts[2] ?? {}, { addresses: ['10.0.3.13'] });
          Object.assign(hosts[1] ?? {}, { addresses: ['10.0.2.12'] });
        }),
      'Fails if master-1 is lost, unless zone-a, zone-b and zone-c share a VLAN.',
    ],
    [
      'and a VIP outside both',
      topology().stacked(3).loadBalancers(2).vip('10.9.9.9'),
      'The API is unavailable, unless 10.9.9.9 is on the same subnet as lb-1 and lb-2.',
    ],
  ])('%s', (_, builder, expected) => {
    const design = builder.build();
    expect(conditionalVerdictText(design)).toBe(expected);
    const { diagnostics, unknown } = checkDesign(indexTopology(design));
    expect(diagnostics.map(({ rule }) => rule)).not.toContain('lb/vip-subnet');
    expect(unknown.map(({ fact }) => fact)).toEqual(['subnet']);
  });

  it('takes an answer', () => {
    const design = vipAcrossZones(['10.20.1.5', '10.20.2.5'], '10.20.1.100').build();
    const yes = answerFirstQuestion(design, 'Same VLAN');
    expect(yes.sentence).toBe(
      'Survives the loss of any one host or zone, if lb-1 and lb-2 are on the same subnet.',
    );
    const joined = answerFirstQuestion(yes.after, 'Yes, 10.20.0.0/22');
    expect([joined.rules.includes('lb/vip-subnet'), joined.unknown, joined.sentence]).toEqual([
      false,
      [],
      undefined,
    ]);
    const no = answerFirstQuestion(design, 'Routed (layer 3)');
    expect([no.rules.includes('lb/vip-subnet'), no.unknown, no.sentence]).toEqual([
      true,
      [],
      undefined,
    ]);
  });
});

describe('parts that no file names', () => {
  const listing = (builder: TopologyBuilder, ...facts: readonly string[]): Topology =>
    builder
      .with(({ checks }) => {
        checks.unknown = facts.map((fact) => ({ fact }));
      })
      .build();

  it.each<[string, Topology, string, string, string]>([
    [
      'a second load balancer',
      listing(topology().stacked(3).loadBalancers(1), 'load-balancers'),
      'Fails if lb-1 is lost, unless there is a second load balancer.',
      'Yes, a pair with a VIP',
      'Only one',
    ],
    [
      'any load balancer',
      listing(topology().stacked(3), 'load-balancers'),
      'Fails if master-1 is lost, unless there is a load balancer in front of the masters.',
      'Two, with a VIP or DNS name',
      'No load balancer',
    ],
    [
      'their VIP',
      listing(topology().stacked(3).loadBalancers(2), 'load-balancers'),
      'Survives the loss of any one host, if the load balancers share a VIP.',
      'Yes, they do',
      'No, they don’t',
    ],
    [
      'more masters',
      listing(topology().stacked(1).loadBalancers(2).vip('10.0.0.100'), 'masters'),
      'Fails if master-1 is lost, unless there are more masters.',
      'Yes, there are more',
      'No, that’s all',
    ],
    [
      'where etcd runs, with too few masters for it',
      listing(topology().stacked(2).loadBalancers(2).vip('10.0.0.100'), 'etcd-placement'),
      'Fails if master-1 or master-2 is lost, unless etcd runs on other hosts.',
      'On other hosts',
      'On the masters',
    ],
  ])('%s', (_, design, expected, yes, no) => {
    expect(conditionalVerdictText(design)).toBe(expected);
    const before = checkDesign(indexTopology(design)).diagnostics.map(({ rule }) => rule);
    expect(before).not.toContain('failure-domain/host-not-survived');
    const good = answerFirstQuestion(design, yes);
    // The answer adds elements, whose addresses and settings are still unknown.
    const ofNewParts = /address$|^etcd-|^certificate/;
    expect(good.unknown.filter((fact) => !ofNewParts.test(fact))).toEqual([]);
    expect(good.unknown).not.toEqual([]);
    expect(good.sentence).toBeUndefined();
    expect(good.rules).not.toContain('failure-domain/host-not-survived');
    expect(good.rules).not.toContain('network/ip-invalid');
    expect(good.rules).not.toContain('lb/vip-missing');
    const bad = answerFirstQuestion(design, no);
    expect([bad.unknown, bad.sentence]).toEqual([[], undefined]);
    expect(bad.rules.filter((rule) => ruleById.get(rule)?.explains)).not.toEqual([]);
  });

  it('names all that are needed together', () => {
    const design = listing(
      topology().stacked(1).loadBalancers(1).vip('10.0.0.100'),
      'load-balancers',
      'masters',
    );
    expect(printedVerdict(design)).toContain(
      'If there are more masters, and there is a second load balancer: Survives the loss of any one host.',
    );
  });

  it('takes etcd to be on the masters, and says so', () => {
    const design = topology().stacked(1).loadBalancers(2).vip('10.0.0.100');
    expect(printedVerdict(listing(design, 'masters', 'etcd-placement'))).toContain(
      'If there are more masters, and etcd runs on the masters: Survives the loss of any one host.',
    );
  });

  it('says nothing if the answer changes nothing', () => {
    const design = topology().stacked(3).loadBalancers(2).vip('10.0.0.100');
    expect(conditionalVerdictText(listing(design, 'load-balancers', 'masters'))).toBeUndefined();
  });
});

it('asks whether an assumed value is right', () => {
  const design = topology()
    .stacked(3)
    .with(({ checks }) => {
      checks.unknown = [{ fact: 'kubernetes-version' }, { fact: 'backup', element: 'etcd' }];
    })
    .build();
  const index = indexTopology(design);
  const kubernetesVersion = usualKubernetesVersion(design.cluster);
  const question = questionOf(index, { fact: 'kubernetes-version' });
  expect(question && inEnglish(question.text)).toBe(
    `Is ${kubernetesVersion} the correct Kubernetes version?`,
  );
  const [answer] = question?.answers ?? [];
  const after = answer && applyFix(design, answer);
  expect(after?.cluster).toEqual({ ...design.cluster, kubernetesVersion });
  expect(after?.checks.unknown).toEqual([{ fact: 'backup', element: 'etcd' }]);
  expect(questionOf(index, { fact: 'address', element: 'nowhere' })).toBeUndefined();
});

it.each([
  ['backup', 'No backups', 'etcd/no-backup'],
  ['certificate-lifetime', 'No', 'security/cert-short'],
  ['zones', 'All in one zone', 'failure-domain/undefined'],
])('takes “no” for an answer about %s', (fact, label, rule) => {
  const element = fact === 'zones' ? undefined : 'etcd';
  const design = topology()
    .controlPlanes(3)
    .externalEtcd(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ checks, etcdClusters }) => {
      Object.assign(etcdClusters[0] ?? {}, { backupTarget: undefined, certificateDays: undefined });
      checks.unknown = [{ fact, ...(element !== undefined && { element }) }];
    })
    .build();
  const rulesOf = (each: Topology): string[] =>
    checkDesign(indexTopology(each)).diagnostics.map((found) => found.rule);
  expect(rulesOf(design)).not.toContain(rule);
  const question = questionOf(indexTopology(design), { fact: fact as 'backup', element });
  const answer = question?.answers.find((each) => inEnglish(each.label) === label);
  const after = answer && applyFix(design, answer);
  expect(after && rulesOf(after)).toContain(rule);
});

it.each([
  ['kubernetes-release', '1.38.0', '3.6.14'],
  ['kubernetes-release', '1.73.4', '3.6.14'],
  ['etcd-release', '1.37.4', '3.9.1'],
])('knows nothing about a newer version: %s %s %s', (fact, kubernetesVersion, version) => {
  const design = topology()
    .cluster({ kubernetesVersion })
    .controlPlanes(3)
    .externalEtcd(3)
    .with(({ etcdClusters }) => Object.assign(etcdClusters[0] ?? {}, { version }))
    .build();
  const { unknown } = checkDesign(indexTopology(design));
  expect(unknown.map((each) => each.fact)).toEqual([fact]);
});

describe('a wide prefix length of a VIP', () => {
  const wide = (addresses: readonly [string, string], vip: string, prefixLength: number) =>
    vipAcrossZones(addresses, vip).with(({ endpoints }) => {
      Object.assign(endpoints[0] ?? {}, { prefixLength });
    });

  it.each([
    ['in the first zone', ['10.20.1.5', '10.20.2.5'], '10.20.1.100', 16],
    ['in the second zone', ['10.20.1.5', '10.20.2.5'], '10.20.2.100', 16],
    ['beside both', ['10.20.1.5', '10.20.2.5'], '10.20.0.100', 22],
    ['of one bit less', ['172.16.0.5', '172.16.1.5'], '172.16.0.9', 23],
    ['with IPv6', ['fd00:0:0:1::5', 'fd00:0:0:2::5'], 'fd00:0:0:1::9', 48],
  ] as const)('does not show that zones share a subnet: %s', (_, addresses, vip, prefix) => {
    const design = wide(addresses, vip, prefix).build();
    expect(conditionalVerdictText(design)).toMatch(/zone, if FRA-1 and MUC-2 share a VLAN\.$/);

    const yes = answerFirstQuestion(design, 'Same VLAN');
    expect(yes.rules.filter((rule) => rule.startsWith('lb/vip'))).toEqual([]);
    expect(yes.sentence).toBeUndefined();

    const no = answerFirstQuestion(design, 'Routed (layer 3)');
    expect(computeTolerance(indexTopology(no.after)).tolerates.zone?.tolerated).toBe(0);
    expect(no.rules).toContain('lb/vip-subnet');
    expect(no.sentence).toBeUndefined();
  });

  it('does not show that regions without zones share a subnet', () => {
    const design = wide(['10.20.1.5', '10.20.2.5'], '10.20.1.100', 16)
      .with(({ failureDomains }) => {
        for (const domain of failureDomains) domain.kind = 'region';
      })
      .build();
    expect(conditionalVerdictText(design)).toMatch(/region, if .* share a VLAN\.$/);
  });

  it('is enough inside one zone', () => {
    const together = wide(['10.20.1.5', '10.20.2.5'], '10.20.1.100', 16).with(({ hosts }) => {
      for (const host of hosts) if (host.id.startsWith('host-lb')) host.failureDomain = 'zone-a';
    });
    expect(checkDesign(indexTopology(together.build())).unknown).toEqual([]);
  });
});

it('begins with a loss that is fatal whatever the answer is', () => {
  const design = topology()
    .zones(2)
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ hosts }) => {
      Object.assign(hosts.find(({ id }) => id === 'host-lb2') ?? {}, { addresses: ['10.0.1.12'] });
    });
  expect(printedVerdict(design.build())).toMatch(/^Fails if zone-a is lost: .*\. Survives .*, if /);
});

it('offers no imagined partner as the answer to a load balancer that is certainly broken', async () => {
  const { topology: design, alarms } = await importFiles({
    'nginx.conf': `events {}
http {
  upstream api { server 10.0.0.11:6443; server 10.0.0.12:6443; server 10.0.0.13:6443; }
  server { listen 6443 ssl; location / { proxy_pass https://api; } }
}
`,
  });
  expect(alarms).not.toEqual([]);
  expect(conditionalVerdictText(design)).toBeUndefined();
});
