import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { planChange } from '../../change/make-plan.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { arbitrarySoundDesign } from '../../testing/generators/arbitrary-design.ts';
import { importedDesign } from '../../testing/imports/host-files.ts';
import { stackedDesign } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { compareRunning } from '../open/compare-running.ts';
import { expectedInstalledFiles } from './designed-files.ts';

const withPrefix = (design: Topology, prefixLength?: number): Topology => ({
  ...design,
  endpoints: design.endpoints.map((each) => {
    if (each.kind !== 'vip') return each;
    const { prefixLength: _, ...rest } = each;
    return prefixLength === undefined ? rest : { ...rest, prefixLength };
  }),
});

const filesOf = (design: Topology) => expectedInstalledFiles(design).files;

const writtenPrefixes = (design: Topology): string[] => [
  ...new Set(filesOf(design).flatMap(({ text }) => /\/(\d+) dev /.exec(text)?.[1] ?? [])),
];

it('a template states no prefix, and its example subnet gives none', () => {
  const designs = templates.map(({ build }) => build());
  expect(JSON.stringify(designs)).not.toContain('prefixLength');
  expect(new Set(designs.flatMap(writtenPrefixes))).toEqual(new Set(['32']));
});

it('the verdict is the same without a prefix, with /24 and with /32', async () => {
  const colourOf = (design: Topology) => judge(indexTopology(design)).colour;
  const designs = fc.oneof(
    fc.constantFrom(...templates).map(({ build }) => build()),
    arbitrarySoundDesign,
  );
  await fc.assert(
    fc.property(designs, fc.nat(), fc.boolean(), (whole, stray, hasSubnets) => {
      const design = structuredClone(whole);
      fc.pre(design.endpoints.some((each) => each.kind === 'vip' && each.address.includes('.')));
      if (!hasSubnets) design.network.hostSubnets = [];
      const host = design.hosts[stray % (design.hosts.length * 2)];
      if (host) host.addresses = ['10.0.77.7'];
      const colours = [undefined, 24, 32].map((length) => colourOf(withPrefix(design, length)));
      expect(new Set(colours).size).toBe(1);
    }),
    { numRuns: 20, seed: 1 },
  );
});

describe.each([
  ['10.0.0.100', 24, 32],
  ['fd00::100', 64, 128],
])('the VIP %s without a stated prefix', (address, old, whole) => {
  const design = topology().stacked(3).loadBalancers(2).vip(address, { unicast: false }).build();

  it(`gets /${whole}, which an import does not take for the subnet`, async () => {
    expect(writtenPrefixes(design)).toEqual([String(whole)]);
    expect((await importedDesign(filesOf(design)))?.network.hostSubnets).toEqual([]);
  });

  it(`does not differ from /${old} on a host, as a stated prefix does`, async () => {
    const differs = async (designed: number | undefined, installed: number) => {
      const files = filesOf(withPrefix(design, installed));
      const result = await compareRunning(withPrefix(design, designed), files);
      return !result.ok || result.differences.length > 0;
    };
    expect(await differs(undefined, old)).toBe(false);
    expect(await differs(undefined, old + 2)).toBe(true);
    expect(await differs(whole, old)).toBe(true);
    expect(await differs(old, whole)).toBe(true);
  });
});

it.each([
  [true, 24, undefined, false],
  [true, 32, undefined, false],
  [true, 26, undefined, true],
  [true, 24, 32, true],
  [false, 24, undefined, true],
])('a plan (imported: %s) from /%s to /%s has steps: %s', (running, from, to, hasSteps) => {
  const design = stackedDesign(3);
  const start = { ...withPrefix(design, from), checks: { ...design.checks, running } };
  expect(planChange(start, withPrefix(design, to)).steps.length > 0).toBe(hasSteps);
});
