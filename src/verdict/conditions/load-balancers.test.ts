import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { LoadBalancer } from '../../design/model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { fullVerdictText } from '../statement/statement.ts';
import { judge } from '../judge/judge.ts';

const mistakes: [string, Partial<LoadBalancer>][] = [
  ['HTTP mode', { mode: 'http' }],
  ['TLS twice', { faults: [{ kind: 'tls-twice', place: 'haproxy.cfg:9' }] }],
  ['another address', { faults: [{ kind: 'not-on-vip', place: 'haproxy.cfg:4' }] }],
];
const pairs = (['haproxy', 'nginx'] as const).flatMap((software) =>
  (['load-balancer', 'backends', 'none'] as const).map((check) => ({ software, check })),
);

describe.each(mistakes)('a load balancer with %s', (_name, mistake) => {
  it.each(pairs)('keeps the VIP: $software, checked by $check', ({ software, check }) => {
    const verdictWith = (rank: number) => {
      const design = topology().stacked(3).loadBalancers(2, { software }).vip('10.0.0.100').build();
      Object.assign(design.endpoints[0]!, { check });
      const ranked = design.components
        .filter((each) => each.kind === 'load-balancer')
        .toSorted((a, b) => b.priority - a.priority);
      Object.assign(ranked[rank]!, mistake);
      const verdict = judge(indexTopology(design));
      const said = renderMessage(fullVerdictText(verdict), 'en');
      expect(said).not.toContain('cannot take over');
      return verdict.likely;
    };
    expect([verdictWith(0), verdictWith(1)]).toEqual(['down', 'fails']);
  });
});

it.each(mistakes.slice(0, 2))(
  'loses the requests that a DNS name sends to %s',
  (_name, mistake) => {
    const design = topology().stacked(3).loadBalancers(3).dnsName(['lb1', 'lb2', 'lb3']).build();
    Object.assign(
      design.components.find(({ id }) => id === 'lb1')!,
      mistake,
    );
    const said = renderMessage(fullVerdictText(judge(indexTopology(design))), 'en');
    expect(said).toBe('33% of API requests fail.');
  },
);
