import { describe, expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { DesignDraft } from '../draft.ts';
import { ensureNestedDomain, domainsForHosts } from './places.ts';

const designWithRacks = () =>
  topology()
    .domain('region', 'region')
    .zones(2, 'region')
    .domain('rack', 'rack-1', 'zone-a')
    .domain('rack', 'rack-2', 'zone-a');

describe('possible locations for hosts', () => {
  it('are the innermost domains, and those that already contain hosts', () => {
    const index = indexTopology(designWithRacks().host('x', 'region').build());
    const ids = (kinds: readonly ('zone' | 'rack')[]) =>
      domainsForHosts(index, new Set(kinds)).map(({ id }) => id);
    expect(ids([])).toEqual(['region', 'zone-b', 'rack-1', 'rack-2']);
    expect(ids(['zone'])).toEqual(['zone-b', 'rack-1', 'rack-2']);
    expect(ids(['rack'])).toEqual(['rack-1', 'rack-2']);
  });
});

describe('location inside a domain', () => {
  const draft = () => new DesignDraft(indexTopology(designWithRacks().host('x', 'rack-1').build()));

  it('is the emptiest one with the same kinds around it', () => {
    expect(ensureNestedDomain(draft(), 'zone-a', 'rack-1')).toBe('rack-2');
    expect(ensureNestedDomain(draft(), 'zone-b', undefined)).toBe('zone-b');
    expect(ensureNestedDomain(draft(), 'zone-b', 'zone-a')).toBe('zone-b');
  });

  it('is created once if there is none', () => {
    const changed = draft();
    const place = ensureNestedDomain(changed, 'zone-b', 'rack-1');
    expect(changed.index.domains.get(place)).toMatchObject({ kind: 'rack', parent: 'zone-b' });
    expect(ensureNestedDomain(changed, 'zone-b', 'rack-1')).toBe(place);
    expect(changed.refused).toBe(false);
  });
});
