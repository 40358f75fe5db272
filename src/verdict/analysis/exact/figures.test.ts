import { describe, expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { emptyTopology, figureKeys } from '../../../design/model/topology.ts';
import { availabilityFigure, defaultAvailability, figureInfos } from './figures.ts';

describe('figureInfos', () => {
  it('contains every assumption once, with name and source', () => {
    expect(figureInfos.map(({ key }) => key).toSorted()).toEqual([...figureKeys].toSorted());
    const texts = figureInfos.flatMap(({ name, source }) => [name.en, source.en]);
    expect(texts).not.toContain('');
  });
});

describe('availabilityFigure', () => {
  it('is a probability for every kind', () => {
    for (const key of figureKeys) {
      const figure = defaultAvailability(emptyTopology('t'), key);
      expect(figure).toBeGreaterThan(0.9);
      expect(figure).toBeLessThanOrEqual(1);
    }
  });

  it('uses instance values for cloud hosts, and less for a load balancer in one zone', () => {
    const cloud = topology().cluster({ environment: 'aws' }).build();
    expect(availabilityFigure(cloud, 'host')).toBe(0.995);
    expect(availabilityFigure(emptyTopology('t'), 'host')).toBe(0.9994);
    expect(availabilityFigure(cloud, 'cloud-lb', 1)).toBe(0.999);
    expect(availabilityFigure(cloud, 'cloud-lb', 3)).toBe(0.9999);
  });

  it("prefers the user's value to the default", () => {
    const document = emptyTopology('t');
    document.assumptions.availability.zone = 0;
    expect(availabilityFigure(document, 'zone')).toBe(0);
  });
});
