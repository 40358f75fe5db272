import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { memoizeWeak } from '../design/model/utils/memoize.ts';
import type { Topology } from '../design/model/topology.ts';
import { hostFilesOf, importedDesign } from '../testing/imports/host-files.ts';
import { collectedRuleTests } from '../testing/verdict/rule-cases.ts';
import { rules } from '../verdict/diagnostics/registry.ts';
import { judge } from '../verdict/judge/judge.ts';

// With this mock, importing the tests of the rules collects their designs and runs nothing.
vi.mock('../testing/verdict/rule-tester.ts', () => import('../testing/verdict/rule-cases.ts'));

import.meta.glob('../verdict/diagnostics/rules/*/*.test.ts', { eager: true });

const hasGreenVerdict = (design: Topology | undefined): boolean =>
  design !== undefined && judge(indexTopology(design)).state === 'survives';

const rejected = collectedRuleTests(rules).flatMap(({ rule, invalid }) =>
  invalid.flatMap(({ topology }) => {
    const { state } = judge(indexTopology(topology));
    return state === 'fails' || state === 'down' ? [{ rule: rule.id, topology }] : [];
  }),
);

/**
 * Returns the exported files of a faulty design. Undefined if importing them shows no fault,
 * because files have no zones and exporters correct some faults.
 */
const filesWithFault = memoizeWeak(async (design: Topology) => {
  const files = hostFilesOf(design);
  return hasGreenVerdict(await importedDesign(files)) ? undefined : files;
});

it('never calls a design that fails green, from whichever of its files it is imported', () =>
  fc.assert(
    fc.property(
      fc.nat(rejected.length - 1),
      fc.array(fc.boolean(), { minLength: 23, maxLength: 23 }),
      async (which, keeps) => {
        const { rule, topology } = rejected[which]!;
        const files = await filesWithFault(topology);
        fc.pre(files !== undefined);
        const some = files.filter((_, at) => keeps[at % keeps.length]);
        // Skips subsets without the kube-vip manifest. No other file mentions kube-vip, so the rest
        // can look like a complete, healthy cluster.
        const hasKubeVip = (list: typeof files) => list.some(({ file }) => /kube-vip/.test(file));
        fc.pre(rule !== 'lb/vip-duplicate' || !hasKubeVip(files) || hasKubeVip(some));
        const green = hasGreenVerdict(await importedDesign(some))
          ? some.map(({ file }) => file)
          : [];
        expect({ rule, green }).toEqual({ rule, green: [] });
      },
    ),
  ));
