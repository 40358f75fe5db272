import { expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { renderMessage, verbatim } from '../../../../design/model/message.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { explainScenario } from '../explain-scenario.ts';
import { describeUncertainRecovery, failureHeadlineOf } from '../tell-failure.ts';
import { failureTimelineOf } from '../timeline.ts';

function effectText(design: Topology, ...failed: string[]): string {
  const index = indexTopology(design);
  const scenario = { failed };
  const { effect } = failureHeadlineOf(index, {
    scenario,
    report: explainScenario(index, scenario),
  })!;
  return renderMessage(effect!, 'en');
}

function withExternalDevices(takeover?: number): Topology {
  const design = topology().zones(3).stacked(3).externalLoadBalancer(['zone-a', 'zone-b']).build();
  Object.assign(design.endpoints[0]!, { takeover });
  return design;
}

it('does not count the takeover of the company’s load balancer as zero', () => {
  expect(effectText(withExternalDevices(), 'zone-a')).toBe(
    'Requests hang for up to 45 s, plus the failover time of f5.',
  );
  expect(effectText(withExternalDevices(), 'f5:device-1')).toBe(
    'Requests hang for an unknown time (the failover time of f5).',
  );
});

it('adds the takeover that the user has entered', () => {
  expect(effectText(withExternalDevices(50), 'zone-a')).toBe('Requests hang for up to 56 s.');
  expect(effectText(withExternalDevices(5), 'f5:device-1')).toBe('Requests hang for up to 5 s.');
});

it('asks for the takeover before the moment at which all requests work', () => {
  const index = indexTopology(withExternalDevices());
  const scenario = { failed: ['zone-a'] };
  const moments = failureTimelineOf(index, scenario, explainScenario(index, scenario).sides[0]!);
  expect(moments.slice(0, 5).map(({ what }) => renderMessage(what, 'en'))).toEqual([
    'Requests hang',
    'etcd elects a new leader',
    'Controllers and scheduler resume',
    'f5-2 takes over',
    'All requests succeed',
  ]);
  expect(moments.slice(3, 5)).toMatchObject([
    { isOpen: true, asks: 'f5' },
    { isOpen: true, after: 45 },
  ]);
});

it('joins several unknown times with “and”', () => {
  const plus = ['the detection', 'the takeover'].map((each) => verbatim(each));
  expect(renderMessage(describeUncertainRecovery({ seconds: 45, plus })!, 'en')).toBe(
    'up to 45 s, plus the detection and the takeover',
  );
});

it('counts its health check if only an API server stops', () => {
  expect(effectText(withExternalDevices(), 'm3')).toBe('Requests hang for up to 6 s.');
});

it.each([
  ['aws', /up to 20 s\.$/],
  ['gcp', /up to 45 s\.$/],
  ['other', /plus the time that cloud takes to detect the failure\.$/],
] as const)('counts the health check of a load balancer of %s', (provider, expected) => {
  expect(effectText(topology().stacked(3).cloudLoadBalancer(provider).build(), 'host-m1')).toMatch(
    expected,
  );
});

it('counts the wait of an open connection, and that for the next address of a name', () => {
  const pair = topology().stacked(3).loadBalancers(2).dnsName(['lb1', 'lb2']).build();
  expect(effectText(pair, 'host-lb1')).toBe('Requests hang for up to 60 s.');
  const [closed] = explainScenario(indexTopology(pair), { failed: ['lb1'] }).sides;
  expect(closed?.interruptions).toEqual([]);
  const masters = topology().stacked(3).dnsName(['m1', 'm2', 'm3']).build();
  expect(effectText(masters, 'host-m1')).toBe('Requests hang for up to 55 s.');
});

it('counts the time to live only if clients cannot skip the address themselves', () => {
  const design = topology()
    .stacked(3)
    .dnsName(['m1', 'm2', 'm3'], { healthChecks: true, ttl: 50 })
    .build();
  expect(effectText(design, 'host-m1')).toBe('Requests hang for up to 55 s.');
  expect(effectText(design, 'e1')).toBe('Requests hang for up to 85 s.');
});

const threeMasters = () => topology().stacked(3).workers(1);

it.each([
  ['HAProxy', 10, threeMasters().loadBalancers(2).vip('10.0.0.100')],
  ['NGINX', 45, threeMasters().loadBalancers(2, { software: 'nginx' }).vip('10.0.0.100')],
  ['HAProxy on each node', 10, threeMasters().nodeProxy({ software: 'haproxy' })],
  ['NGINX on each node', 45, threeMasters().nodeProxy({ software: 'nginx' })],
  ['an appliance', 45, threeMasters().externalLoadBalancer()],
])('counts open connections through %s for %i s', (_, seconds, design) => {
  expect(effectText(design.build(), 'host-m2')).toBe(`Requests hang for up to ${seconds} s.`);
});
