import { expect } from 'vitest';
import type { Topology } from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './election-ratio.ts';

const withTimers = (heartbeatInterval: number, electionTimeout: number, roundTrip = 1) =>
  topology()
    .zones(3)
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with((design) => {
      const [cluster] = design.etcdClusters;
      if (cluster) Object.assign(cluster, { heartbeatInterval, electionTimeout });
      design.network.roundTripTimes.push({ from: 'zone-a', to: 'zone-b', milliseconds: roundTrip });
    });

const expectElectionTimeout = (expected: number) => (design: Topology) =>
  expect(design.etcdClusters[0]?.electionTimeout).toBe(expected);

ruleTester(rule, {
  valid: [
    { name: 'the defaults of etcd', topology: withTimers(100, 1000) },
    { name: 'exactly five heartbeats', topology: withTimers(100, 500) },
    { name: 'no etcd', topology: topology() },
  ],
  invalid: [
    {
      name: 'just below five heartbeats',
      topology: withTimers(100, 499),
      diagnostics: [
        {
          messageId: 'ratio',
          severity: 'error',
          targets: ['etcd'],
          data: { election: 499, heartbeat: 100, least: 500 },
        },
      ],
      fix: 'safe',
      fixed: expectElectionTimeout(1000),
    },
    {
      name: 'a round trip longer than the heartbeat',
      topology: withTimers(100, 300, 150),
      diagnostics: [{ messageId: 'ratio' }],
      fix: 'safe',
      fixed: expectElectionTimeout(1500),
    },
    {
      name: 'only a heartbeat of which etcd allows only five in a timeout',
      topology: withTimers(9000, 1000),
      diagnostics: [{ messageId: 'ratio' }],
      fix: 'safe',
      fixed: expectElectionTimeout(50_000),
    },
    {
      name: 'a heartbeat too long for any timeout',
      topology: withTimers(10_001, 1000),
      diagnostics: [{ messageId: 'ratio' }],
      fix: 'none',
    },
    {
      name: 'an invalid heartbeat',
      topology: withTimers(-1, -10),
      diagnostics: [{ messageId: 'ratio' }],
      fix: 'none',
    },
  ],
});
