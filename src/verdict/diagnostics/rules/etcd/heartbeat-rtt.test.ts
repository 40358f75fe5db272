import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './heartbeat-rtt.ts';

const withRoundTrip = (roundTrip: number, timers: object = {}) =>
  topology()
    .zones(3)
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ etcdClusters: [cluster], network }) => {
      if (cluster) Object.assign(cluster, timers);
      network.roundTripTimes.push({ from: 'zone-b', to: 'zone-a', milliseconds: roundTrip });
    });

ruleTester(rule, {
  valid: [
    { name: 'nearby zones with the default', topology: withRoundTrip(1) },
    { name: 'two heartbeats per round trip', topology: withRoundTrip(200) },
    {
      name: 'one and a half round trips',
      topology: withRoundTrip(200, { heartbeatInterval: 300, electionTimeout: 3000 }),
    },
    {
      name: 'a long heartbeat without a round-trip time',
      topology: topology()
        .zones(3)
        .stacked(3)
        .with(({ etcdClusters: [cluster] }) => {
          if (cluster) cluster.heartbeatInterval = 200;
        }),
    },
  ],
  invalid: [
    {
      name: 'more than two heartbeats per round trip',
      topology: withRoundTrip(201),
      diagnostics: [
        {
          messageId: 'short',
          severity: 'warning',
          targets: ['etcd'],
          data: { heartbeat: 100, rtt: 201 },
        },
      ],
      fix: 'safe',
      fixed: ({ etcdClusters: [cluster] }) =>
        expect(cluster).toMatchObject({ heartbeatInterval: 201, electionTimeout: 2010 }),
    },
    {
      name: 'a long heartbeat between nearby zones',
      topology: withRoundTrip(1, { heartbeatInterval: 101 }),
      diagnostics: [{ messageId: 'long', data: { heartbeat: 101, rtt: 1, fitting: 100 } }],
      fix: 'safe',
      fixed: ({ etcdClusters: [cluster] }) =>
        expect(cluster).toMatchObject({ heartbeatInterval: 100, electionTimeout: 1000 }),
    },
    {
      name: 'a round trip too long for any heartbeat',
      topology: withRoundTrip(5001),
      diagnostics: [{ messageId: 'short' }],
      fix: 'none',
    },
  ],
});
