import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { relatedElementIds } from './related.ts';
import { indexTopology } from './topology-index.ts';

const index = indexTopology(
  topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').host('bare', 'zone-c').build(),
);
const related = (...ids: string[]): ReadonlySet<string> => relatedElementIds(index, ids);

describe('relatedElementIds', () => {
  it('includes the ends of links, and their locations', () => {
    const of = related('lb1');
    for (const id of ['lb1', 'host-lb1', 'zone-a', 'm1', 'm2', 'm3', 'host-m3', 'zone-c', 'vip']) {
      expect([id, of.has(id)]).toEqual([id, true]);
    }
    expect(of.has('host-bare')).toBe(false);
    expect(of.has('lb2')).toBe(false);
    expect(of.has('e1')).toBe(false);
  });

  it('includes the contents of a location, and what they are connected to', () => {
    const of = related('zone-b');
    for (const id of ['host-m2', 'm2', 'e2', 'e1', 'e3', 'lb1', 'lb2']) {
      expect([id, of.has(id)]).toEqual([id, true]);
    }
    expect(of.has('m1')).toBe(true);
    expect(related('host-bare')).toEqual(new Set(['host-bare', 'zone-c']));
  });

  it('takes the members of an endpoint and of a cluster', () => {
    expect(related('vip').has('lb2')).toBe(true);
    expect(related('e1').has('e3')).toBe(true);
    expect(related('e1').has('lb1')).toBe(false);
  });

  it('treats a link as its ends, and ignores deleted elements', () => {
    const link = index.topology.links[0];
    expect(related(link?.id ?? '').has(link?.to ?? '')).toBe(true);
    expect(related('gone')).toEqual(new Set(['gone']));
  });
});
