import { describe, expect, it } from 'vitest';
import { applyEachOffer } from '../testing/edits/offered.ts';
import { topology } from '../testing/topology-builder.ts';
import { diagnosticFixes } from './diagnostic-fixes.ts';

describe('fixes for problems', () => {
  it('are offered separately and together', () => {
    const design = topology().stacked(3).loadBalancers(2).vip('10.0.0.9');
    design.with((document) => {
      document.links = document.links.filter(({ to }) => to !== 'm3');
    });
    const made = applyEachOffer(diagnosticFixes, design.build());
    expect(made.map(({ label }) => label)).toEqual([
      'Forward to every master (2 places)',
      'Forward to every master: lb-1',
      'Forward to every master: lb-2',
    ]);
    expect(made[0]?.after.topology.links).toHaveLength(6);
  });

  it('are not offered for a design without such problems', () => {
    const sound = topology().zones(3).stacked(3).loadBalancers(3).vip('10.0.0.9').build();
    expect(applyEachOffer(diagnosticFixes, sound)).toEqual([]);
  });
});
