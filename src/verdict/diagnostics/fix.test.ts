import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { applyFix, fixAllSafe, fixFor, isImprovement } from './fix.ts';
import { runDiagnostics } from './run.ts';

const brokenDesign = (): Topology =>
  topology()
    .stacked(3)
    .loadBalancers(2, { priority: 255 })
    .vip('10.0.0.100', { virtualRouterId: 0 })
    .unlinked()
    .with((design) => {
      design.hosts[0]!.name = 'Master_1';
      design.hosts[1]!.addresses = ['10.0.0.12/24'];
    })
    .build();

describe('fixAllSafe', () => {
  it('resolves problems without changing the intent of the design', () => {
    const before = brokenDesign();
    const { topology: after, resolved } = fixAllSafe(before);
    expect(resolved.map(({ rule }) => rule).toSorted()).toEqual([
      'lb/backends-incomplete',
      'lb/backends-incomplete',
      'lb/priority-255',
      'lb/priority-255',
      'lb/priority-equal',
      'lb/vrid-range',
      'naming/hostname-invalid',
      'network/ip-invalid',
    ]);
    expect(
      runDiagnostics(indexTopology(after)).filter(({ severity }) => severity === 'error'),
    ).toEqual([]);
  });

  it('returns the commands and does not modify its argument', () => {
    const before = brokenDesign();
    const { topology: after, commands } = fixAllSafe(before);
    const label = { text: { en: '' } };
    expect(applyFix(before, { kind: 'safe', label, commands })).toEqual(after);
    expect(before).toEqual(brokenDesign());
  });

  it("leaves out suggestions, which need the user's consent", () => {
    const before = topology().stacked(1).build();
    expect(fixAllSafe(before)).toMatchObject({ topology: before, resolved: [], commands: [] });
    const offered = runDiagnostics(indexTopology(before)).filter(({ fixable }) => fixable);
    expect(offered.map(({ rule }) => rule)).toContain('control-plane/single-master');
  });
});

it('applies fixes that help only together', () => {
  const before = topology()
    .zones(3)
    .controlPlanes(3)
    .externalEtcd(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with((design) => {
      design.links = design.links.filter(({ kind }) => kind !== 'stores-in');
    })
    .build();
  const { resolved } = fixAllSafe(before);
  expect(resolved.map(({ rule }) => rule)).toEqual(
    Array.from({ length: 3 }, () => 'etcd/external-endpoints'),
  );
});

it('brings a design up, even if rules then report what it does not survive', () => {
  const { resolved } = fixAllSafe(topology().stacked(3).loadBalancers(1).unlinked().build());
  expect(resolved.map(({ rule }) => rule)).toEqual(['lb/backends-incomplete']);
});

describe('fixFor', () => {
  it('returns a fix for exactly the problems marked as fixable', () => {
    const index = indexTopology(brokenDesign());
    for (const diagnostic of runDiagnostics(index)) {
      expect(fixFor(index, diagnostic) !== undefined).toBe(diagnostic.fixable);
    }
  });

  it('returns nothing for an unknown rule', () => {
    const [diagnostic] = runDiagnostics(indexTopology(brokenDesign()));
    expect(
      fixFor(indexTopology(brokenDesign()), { ...diagnostic!, rule: 'no/such' }),
    ).toBeUndefined();
  });
});

describe('applyFix', () => {
  it('returns nothing if the design has changed and an edit is refused', () => {
    const design = brokenDesign();
    const index = indexTopology(design);
    const missing = runDiagnostics(index).find(({ rule }) => rule === 'lb/backends-incomplete')!;
    const fix = fixFor(index, missing)!;
    const fixed = applyFix(design, fix)!;
    expect(applyFix(fixed, fix)).toBeUndefined();
  });
});

describe('isImprovement', () => {
  const diagnostic = (rule: string, severity: 'error' | 'warning' | 'info') => ({
    rule,
    severity,
    messageId: 'm',
    data: {},
    targets: [{ kind: 'host' as const, id: 'h' }] as const,
    fixable: true,
  });
  const fixed = diagnostic('a/a', 'warning');

  it.each([
    ['the diagnostic is gone', [], true],
    ['the diagnostic is still there', [fixed], false],
    ['a new error is there', [diagnostic('a/b', 'error')], false],
    ['a new warning is there', [diagnostic('a/b', 'warning')], false],
    ['new information is there', [diagnostic('a/b', 'info')], true],
    ['what was there before is there', [diagnostic('a/old', 'error')], true],
  ] as const)('decides that %s', (_, after, expected) => {
    expect(isImprovement(fixed, [fixed, diagnostic('a/old', 'error')], after)).toBe(expected);
  });
});
