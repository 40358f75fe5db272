import { describe, expect, it } from 'vitest';
import { computeVerdict } from '../../../verdict/analysis/compute-verdict.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { templateById } from '../../../design/model/templates/registry.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { assumptionUsage, withFigure } from './figure-use.ts';

function usesOf(topology: Topology): ReturnType<typeof assumptionUsage> {
  const index = indexTopology(topology);
  return assumptionUsage(index, computeVerdict(index));
}

const design = templateById('stacked-3-zones')!.build();

describe('assumptionUsage', () => {
  it('counts elements that affect the API, but no workers', () => {
    const uses = usesOf(design);
    const counts = ['region', 'zone', 'host', 'load-balancer', 'control-plane', 'etcd'] as const;
    expect(counts.map((key) => uses.get(key)?.count)).toEqual([1, 3, 5, 2, 3, 3]);
    expect(uses.get('keepalived')?.count).toBe(2);
    expect(uses.get('kube-scheduler')?.count).toBe(3);
    expect(uses.get('etcd-space')?.count).toBe(1);
    expect(uses.has('cloud-lb')).toBe(false);
    expect(uses.has('rack')).toBe(false);
  });

  it('lists elements with their own value', () => {
    const [first, ...others] = design.failureDomains;
    const zone = others.find(({ kind }) => kind === 'zone')!;
    const uses = usesOf({
      ...design,
      failureDomains: design.failureDomains.map((domain) =>
        domain === zone ? { ...domain, availability: 0.9 } : domain,
      ),
    });
    expect(first?.kind).toBe('region');
    expect(uses.get('zone')).toEqual({ count: 2, own: [{ id: zone.id, availability: 0.9 }] });
  });

  it('counts everything until there is a verdict', () => {
    expect(assumptionUsage(indexTopology(design), null).get('host')?.count).toBe(
      design.hosts.length,
    );
  });
});

describe('withFigure', () => {
  const figures = { host: 0.99, zone: undefined, 'made-up': 0.5 };

  it('sets a value and keeps the others, known or not', () => {
    expect(withFigure(figures, 'rack', 0.9)).toEqual({ host: 0.99, 'made-up': 0.5, rack: 0.9 });
    expect(withFigure(figures, 'host', 0.9)).toEqual({ host: 0.9, 'made-up': 0.5 });
  });

  it('removes a value', () => {
    expect(withFigure(figures, 'host', undefined)).toEqual({ 'made-up': 0.5 });
  });
});
