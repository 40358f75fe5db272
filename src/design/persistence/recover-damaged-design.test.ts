import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import type { Topology } from '../model/topology.ts';
import { serialiseForStorage } from './own-text.ts';
import { recoverDamagedDesign } from './recover-damaged-design.ts';

const design = topology('mine').zones(3).stacked(3).workers(4).build();
const damagedText = (change: (copy: Topology) => void): string => {
  const copy = structuredClone(design);
  change(copy);
  return serialiseForStorage(copy);
};

describe('recoverDamagedDesign', () => {
  it('returns an intact design unchanged', () => {
    expect(recoverDamagedDesign(serialiseForStorage(design))).toEqual({
      topology: design,
      leftOut: 0,
    });
  });

  it('removes damaged elements, and those that depend on them', () => {
    const rescued = recoverDamagedDesign(
      damagedText((copy) => {
        copy.hosts.splice(0, 1);
        copy.hosts[1]!.name = 7 as never;
        copy.cluster.apiServerPort = 'many' as never;
      }),
    );
    expect(rescued?.topology.hosts).toHaveLength(design.hosts.length - 2);
    expect(rescued?.topology.failureDomains).toEqual(design.failureDomains);
    expect(rescued?.topology.cluster).toEqual(design.cluster);
    expect(rescued?.leftOut).toBeGreaterThan(2);
    // Only the damaged component of the host is missing.
    expect(rescued?.topology.etcdClusters[0]?.members).toHaveLength(1);
  });

  it('reads a truncated text up to its end', () => {
    const text = serialiseForStorage(design);
    const cut = text.indexOf(design.hosts[5]!.name);
    const rescued = recoverDamagedDesign(text.slice(0, cut));
    expect(rescued?.topology.hosts).toEqual(design.hosts.slice(0, 5));
    expect(rescued?.leftOut).toBe(1);
    for (let end = 0; end < text.length; end += 7) recoverDamagedDesign(text.slice(0, end));
  });

  it.each(['', 'x', 'null', '[]', '{"half": ', '{"kind":"Pod"}'])('finds nothing in %s', (text) => {
    expect(recoverDamagedDesign(text)).toBeUndefined();
  });
});
