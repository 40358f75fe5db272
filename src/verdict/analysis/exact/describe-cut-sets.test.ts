import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { templateById } from '../../../design/model/templates/registry.ts';
import type { CutSetGroup, CutSetPart } from './analysis.ts';
import { describeCutSetGroup } from './describe-cut-sets.ts';

const index = indexTopology(templateById('stacked-3-zones')!.build());

function groupText(parts: readonly CutSetPart[], language: 'en' | 'zh' = 'en'): string {
  const group: CutSetGroup = { order: 2, count: 3, parts, example: [] };
  return renderMessage(describeCutSetGroup(index, group), language);
}

/** The host of a component with the same name. */
const hostOf = (component: string): string => index.components.get(component)!.host;

const oneBlockEach = (...ids: string[]): string[][] => ids.map((id) => [id]);

describe('describeCutSetGroup', () => {
  it('counts elements of the same kind', () => {
    const parts = [{ choose: 2, blocks: oneBlockEach('etcd-1', 'etcd-2', 'etcd-3') }];
    expect(groupText(parts)).toBe('any 2 of etcd-1, etcd-2, etcd-3');
    expect(groupText(parts, 'zh')).toBe('etcd-1、etcd-2、etcd-3 中任意 2 个');
  });

  it('lists the choices if only one must fail, and all elements of a small group', () => {
    expect(groupText([{ choose: 1, blocks: oneBlockEach('zone-a', 'zone-b') }])).toBe(
      'one of zone-a, zone-b',
    );
    expect(groupText([{ choose: 2, blocks: oneBlockEach('zone-a', 'zone-b') }])).toBe(
      'zone-a and zone-b',
    );
    expect(groupText([{ choose: 1, blocks: oneBlockEach('zone-a') }])).toBe('zone-a');
  });

  it('names one from each block, and distinguishes equal names', () => {
    const blocks = [
      ['zone-a', hostOf('master-1')],
      ['zone-b', hostOf('master-2')],
    ];
    expect(groupText([{ choose: 2, blocks }])).toBe(
      'one of zone-a, host master-1 and one of zone-b, host master-2',
    );
    expect(groupText([{ choose: 2, blocks }], 'zh')).toBe(
      'zone-a、主机 master-1 之一与 zone-b、主机 master-2 之一',
    );
    expect(groupText([{ choose: 2, blocks: [...blocks, ['zone-c', hostOf('master-3')]] }])).toBe(
      'any 2 of (zone-a or host master-1), (zone-b or host master-2), (zone-c or host master-3)',
    );
  });

  it('joins parts so that lists stay unambiguous', () => {
    expect(
      groupText([
        { choose: 1, blocks: [['zone-a', 'lb-1']] },
        { choose: 1, blocks: oneBlockEach('zone-c') },
      ]),
    ).toBe('zone-c and one of zone-a, load balancer lb-1');
  });

  it('lists many elements that all fail together', () => {
    const all = oneBlockEach('etcd-1', 'etcd-2', 'etcd-3', 'zone-a', 'zone-b');
    expect(groupText([{ choose: 5, blocks: all }])).toBe(
      'all 5 of etcd-1, etcd-2, etcd-3, zone-a, zone-b',
    );
  });

  it('names processes and the space of a cluster', () => {
    const [balancer] = index.loadBalancers;
    const [cluster] = index.topology.etcdClusters;
    expect(groupText([{ choose: 1, blocks: oneBlockEach(`${balancer!.id}:keepalived`) }])).toBe(
      `keepalived on ${balancer!.name}`,
    );
    expect(groupText([{ choose: 1, blocks: oneBlockEach(`${cluster!.id}:space`) }], 'zh')).toBe(
      `${cluster!.name} 的空间`,
    );
  });

  it('counts elements if the list would be too long', () => {
    const many = Array.from({ length: 40 }, (_, i) => [`etcd-${i + 1}`]);
    expect(groupText([{ choose: 20, blocks: many }])).toMatch(/^any 20 of etcd-1, .*and 28 more$/);
  });

  it('treats names as data, whatever they contain', () => {
    const named = {
      ...index.topology,
      failureDomains: index.topology.failureDomains.map((domain) => ({
        ...domain,
        name: '$& {list} {p0}',
      })),
    };
    const group = {
      order: 1,
      count: 1,
      parts: [{ choose: 1, blocks: oneBlockEach('zone-a') }],
      example: [],
    };
    expect(renderMessage(describeCutSetGroup(indexTopology(named), group), 'en')).toBe(
      'zone $& {list} {p0}',
    );
  });

  it('reports when nothing has to fail', () => {
    expect(groupText([])).toContain('already down');
  });
});
