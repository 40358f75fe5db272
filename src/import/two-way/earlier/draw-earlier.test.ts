// @vitest-environment jsdom
import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { viewIds } from '../../../picture/mermaid/view.ts';
import { flowchartOf } from '../../../testing/imports/flowchart-reader.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { drawEarlierView } from './draw-earlier.ts';

const designs = [
  topology()
    .zones(3)
    .loadBalancers(2)
    .stacked(5)
    .workers(12)
    .vip('10.0.0.100')
    .with((design) => {
      design.notes = [
        { id: 'a', text: 'Leased', on: 'zone-a' },
        { id: 'b', text: 'Old', on: design.hosts[0]!.id },
      ];
    }),
  topology()
    .zones(2)
    .controlPlanes(3)
    .externalEtcd(3)
    .workers(2)
    .externalLoadBalancer(['zone-a', 'zone-b']),
  topology().stacked(3).loadBalancersOnMasters().vip('10.0.0.100'),
  topology().controlPlanes(9).externalEtcd(3).workers(1).kubeVip('10.0.0.100'),
  topology().loadBalancers(2).vip('10.0.0.100'),
].map((each) => indexTopology(each.build()));

const releases = {
  first: { former: true, workersApart: true, beforeNotes: true, beforeHostIds: true },
  '0.3': { beforeHostIds: true },
  '0.4': {},
};

const choices = [
  { detail: 'roles', grouping: 'zone', direction: 'LR', language: 'en' },
  { detail: 'components', grouping: 'zone', direction: 'TD', language: 'zh' },
  { detail: 'addresses', grouping: 'host', direction: 'LR', language: 'en' },
] as const;

// Version 0.4.0 gave these hashes. Never update them: stored texts would open with false edits.
it('has the shapes, lines and meanings that the releases drew', async () => {
  const hashes: Record<string, string> = {};
  for (const [release, marks] of Object.entries(releases)) {
    for (const view of viewIds) {
      const hash = createHash('sha256');
      for (const [index, choice] of designs.flatMap((each) =>
        choices.map((one) => [each, one] as const),
      )) {
        const { text, shapes } = drawEarlierView(index, view, {
          ...choice,
          ...marks,
          colours: true,
        });
        const { vertices, edges, subgraphs } = await flowchartOf(text);
        const frames = subgraphs.map((each) => ({ ...each, members: each.members.toSorted() }));
        hash.update(
          [...vertices, ...edges, ...frames, ...shapes]
            .map((each) => JSON.stringify(each))
            .toSorted()
            .join(),
        );
      }
      hashes[`${release} ${view}`] = hash.digest('hex').slice(0, 12);
    }
  }
  expect(hashes).toEqual({
    '0.3 cluster': 'af6b0eefafe0',
    '0.3 etcd': '5f01251aa641',
    '0.3 failure-domains': '097d7e878218',
    '0.3 load-balancing': '697ec9de8092',
    '0.3 traffic': '1dc684666d79',
    '0.4 cluster': 'e1c20e26fac4',
    '0.4 etcd': 'e94302b5f3ec',
    '0.4 failure-domains': '854288469573',
    '0.4 load-balancing': '2034312333f3',
    '0.4 traffic': '3b56c276ab7a',
    'first cluster': 'b378d07ad02d',
    'first etcd': '64b1dc992c3c',
    'first failure-domains': '48d0b51271c6',
    'first load-balancing': '7b6b060395e8',
    'first traffic': '9f4646bd7fea',
  });
}, 300_000);
