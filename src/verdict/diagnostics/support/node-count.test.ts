import { describe, expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { nodeCount } from './node-count.ts';

const sevenNodes = () => topology().stacked(3).externalEtcd(3).loadBalancers(2).workers(4);

describe('nodeCount', () => {
  it('counts only the hosts of masters and workers', () => {
    expect(nodeCount(indexTopology(sevenNodes().build()))).toBe(7);
  });

  it('counts a host with both once', () => {
    const design = sevenNodes().with(({ components }) =>
      components.push({ id: 'w9', kind: 'worker', host: 'host-m1', name: 'w9' }),
    );
    expect(nodeCount(indexTopology(design.build()))).toBe(7);
  });

  it.each([
    [300, 300],
    [2, 7],
  ])('returns %i planned nodes as %i', (plannedNodes, expected) => {
    expect(nodeCount(indexTopology(sevenNodes().cluster({ plannedNodes }).build()))).toBe(expected);
  });
});
