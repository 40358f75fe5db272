import { expect, it } from 'vitest';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { withoutConsequences } from './held-back.ts';

function rulesOf(design: Topology): { all: Set<string>; shown: Set<string> } {
  const index = indexTopology(design);
  const found = runDiagnostics(index);
  const shown = withoutConsequences(index, found, {});
  return {
    all: new Set(found.map(({ rule }) => rule)),
    shown: new Set(shown.map(({ rule }) => rule)),
  };
}

it('holds back what follows from missing masters or etcd members', () => {
  const masters = rulesOf(topology().controlPlanes(3).build());
  expect(masters.all).toContain('lb/none');
  expect(masters.shown).not.toContain('lb/none');

  // This one has a verdict, which names the same lack.
  const stacked = rulesOf(topology().stacked(3).build());
  expect(stacked.shown).toContain('lb/none');
});

it('does not complain about the first master', () => {
  const { all, shown } = rulesOf(topology().controlPlanes(1).build());
  expect(all).toContain('control-plane/single-master');
  expect(shown).not.toContain('control-plane/single-master');
});

it('keeps problems that stay when the design is complete', () => {
  const { shown } = rulesOf(topology().stacked(2).build());
  expect(shown).toContain('control-plane/two-masters-stacked');
});

it('shows all problems of a complete design', () => {
  const { all, shown } = rulesOf(topology().stacked(1).loadBalancers(1).vip('10.0.0.9').build());
  expect(all.size).toBeGreaterThan(0);
  expect(shown).toEqual(all);
});
