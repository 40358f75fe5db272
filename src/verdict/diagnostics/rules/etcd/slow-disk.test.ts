import { expect, it } from 'vitest';
import { printedVerdict } from '../../../../testing/verdict/printed-verdict.ts';
import type { Host } from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './slow-disk.ts';

const withHostDisk = (patch: Partial<Host>, id = 'host-e1') =>
  topology()
    .controlPlanes(3)
    .externalEtcd(3)
    .with(({ hosts, etcdClusters: [cluster] }) => {
      const host = hosts.find((each) => each.id === id);
      if (host) Object.assign(host, patch);
      const last = cluster?.members.at(-1);
      if (last) last.learner = true;
    });

ruleTester(rule, {
  valid: [
    { name: 'an unknown disk', topology: topology().stacked(3) },
    { name: 'an SSD', topology: withHostDisk({ disk: 'ssd' }) },
    { name: '10 ms', topology: withHostDisk({ disk: 'ssd', fsyncP99: 10 }) },
    {
      name: 'a hard disk with a fast measured latency',
      topology: withHostDisk({ disk: 'hdd', fsyncP99: 3 }),
    },
    {
      name: 'a slow disk of a master without etcd',
      topology: withHostDisk({ disk: 'hdd' }, 'host-m1'),
    },
    { name: 'a slow disk of a learner', topology: withHostDisk({ disk: 'hdd' }, 'host-e3') },
  ],
  invalid: [
    {
      name: 'a hard disk',
      topology: withHostDisk({ disk: 'hdd' }),
      diagnostics: [{ messageId: 'hdd', severity: 'warning', targets: ['host-e1', 'e1'] }],
      fix: 'suggestion',
      fixed: ({ hosts }) => expect(hosts.find(({ id }) => id === 'host-e1')?.disk).toBe('ssd'),
    },
    {
      name: 'an SSD with a slow measured latency',
      topology: withHostDisk({ disk: 'ssd', fsyncP99: 10.5 }),
      diagnostics: [{ messageId: 'slow', data: { time: 10.5, most: 10 } }],
      fix: 'none',
    },
  ],
});

it.each([
  [20, false],
  [400, true],
])('doubts the verdict only above the heartbeat: %d ms', (fsyncP99, doubts) => {
  const design = topology()
    .stacked(3)
    .kubeVip('10.0.0.100')
    .with(({ hosts }) => void Object.assign(hosts[0]!, { fsyncP99 }));
  expect(printedVerdict(design.build()).includes('despite the slow disk')).toBe(doubts);
});
