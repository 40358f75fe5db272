import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { isHealthCheckedDns } from '../design/model/load-balancing/dns-settings.ts';
import { renderMessage } from '../design/model/message.ts';
import { cloudProviders } from '../design/model/topology.ts';
import { runCommands } from '../testing/edits/run-commands.ts';
import { topology, type TopologyBuilder } from '../testing/topology-builder.ts';
import { runDiagnostics } from '../verdict/diagnostics/run.ts';
import { loadBalancingMenu } from './load-balancing-menu.ts';

const threeStackedMasters = () => topology().stacked(3);
const colourByOption = (design: TopologyBuilder) =>
  Object.fromEntries(
    loadBalancingMenu(indexTopology(design.build())).fronts.map(({ front, mark }) => [
      front,
      mark.colour,
    ]),
  );

it('does not blame a front for a lost quorum', () => {
  expect(colourByOption(topology().zones(2).stacked(3).oneSegment())).toMatchObject({
    pair: 'green',
    kubeVip: 'green',
    dns: 'green',
    // The cloud has no name yet, so the zones of its load balancer are an open question.
    cloud: 'amber',
    nodeProxy: 'amber',
    direct: 'red',
  });
});

it('blames load balancers that fail together, although the quorum fails with them', () => {
  const design = topology()
    .zones(2)
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .oneSegment()
    .with(({ hosts }) => {
      for (const host of hosts.slice(3)) host.failureDomain = hosts[0]!.failureDomain;
    });
  expect(colourByOption(design)).toMatchObject({ dns: 'red', kubeVip: 'green' });
});

it('doubts each VIP in another cloud', () => {
  expect(colourByOption(threeStackedMasters().cluster({ environment: 'other' }))).toMatchObject({
    pair: 'amber',
    kubeVip: 'amber',
    cloud: 'green',
  });
});

it.each([
  ['another cloud', threeStackedMasters().cluster({ environment: 'other' }), 'other'],
  [
    'one load balancer there',
    threeStackedMasters().cluster({ environment: 'other' }).loadBalancers(1),
    'other',
  ],
  [
    'a doubtful VIP there',
    threeStackedMasters().cluster({ environment: 'other' }).kubeVip('10.0.0.100'),
    'other',
  ],
  [
    'zones with the names of a cloud',
    topology()
      .zones(3)
      .stacked(3)
      .with(({ failureDomains }) => {
        for (const zone of failureDomains) zone.name = zone.name.replace('zone-', 'eu-west-1');
      }),
    undefined,
  ],
])('recommends the provider’s load balancer for %s', (_, design, cloud) => {
  const { fronts, namedCloud } = loadBalancingMenu(indexTopology(design.build()));
  expect(fronts.filter((each) => each.isRecommended).map(({ front }) => front)).toEqual(['cloud']);
  expect(namedCloud).toBe(cloud);
});

const designs = [
  ['masters alone', threeStackedMasters().build()],
  ['a VIP', threeStackedMasters().loadBalancers(2).vip('10.0.0.100').build()],
  ['AWS on premises', threeStackedMasters().cloudLoadBalancer('aws').build()],
] as const;

it.each(designs)('writes the chosen cloud into both fields, without an error: %s', (_, design) => {
  const { clouds } = loadBalancingMenu(indexTopology(design));
  expect(clouds.map(({ cloud }) => cloud)).toEqual(cloudProviders);
  for (const { cloud, commands } of clouds) {
    const after = runCommands(design, ...commands);
    expect(after).toMatchObject({
      cluster: { environment: cloud },
      endpoints: [{ provider: cloud }],
    });
    expect(
      runDiagnostics(indexTopology(after)).filter(
        ({ severity, isGap }) => severity === 'error' && !isGap,
      ),
    ).toEqual([]);
  }
});

it.each(designs)('has a DNS name for each position of the switches: %s', (_, design) => {
  const { dnsNames } = loadBalancingMenu(indexTopology(design));
  const results = dnsNames.map(({ commands }) => {
    const after = runCommands(design, ...commands);
    return {
      hasBalancers: indexTopology(after).loadBalancers.length > 0,
      hasHealthChecks: isHealthCheckedDns(after.endpoints[0]),
    };
  });
  expect(dnsNames).toMatchObject(results);
  expect(new Set(results.map((each) => JSON.stringify(each))).size).toBe(4);
});

it('gives up the address of a VIP only for clouds that have one address in each zone', () => {
  const design = threeStackedMasters()
    .cluster({ endpoint: '10.0.0.100' })
    .kubeVip('10.0.0.100')
    .build();
  const without = loadBalancingMenu(indexTopology(design)).clouds.filter(
    ({ commands }) => !JSON.stringify(runCommands(design, ...commands)).includes('10.0.0.100'),
  );
  expect(without.map(({ cloud }) => cloud)).toEqual(['aws', 'alibaba']);
});

it('asks for another DNS record only if the address behind the name changes', () => {
  const design = threeStackedMasters().cluster({ endpoint: 'k8s.corp.test' }).kubeVip('10.0.0.100');
  const asking = loadBalancingMenu(indexTopology(design.build()))
    .fronts.filter(({ effects }) =>
      effects.some((each) => /DNS record/.test(renderMessage(each, 'en'))),
    )
    .map(({ front }) => front);
  expect(asking).toContain('dns');
  expect(asking).not.toContain('external');
});
