import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyCommand } from '../../design/commands/apply.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { verbatim } from '../../design/model/message.ts';
import { notExportedRule, omissionsOf } from '../../design/model/requirements/waivers.ts';
import type { Topology } from '../../design/model/topology.ts';
import { arbitraryInstaller } from '../../testing/generators/arbitrary-installer.ts';
import { topology } from '../../testing/topology-builder.ts';
import { checkDesign } from '../diagnostics/run.ts';
import { waiveCommand } from './waive.ts';

const design = topology()
  .cluster({ environment: 'azure', endpoint: 'k8s.corp.test', auditLog: true })
  .stacked(4)
  .workers(1)
  .cloudLoadBalancer('azure', { address: '' })
  .build();
const waiver = { rule: notExportedRule, severity: 'off', reason: 'By hand' } as const;

const withInstaller = (given: Topology, installer: Topology['cluster']['installer']) => ({
  ...given,
  cluster: { ...given.cluster, installer },
});
function problemsOf(given: Topology) {
  const { diagnostics, waived } = checkDesign(indexTopology(given), {});
  return [...diagnostics, ...waived].filter(({ rule }) => rule === notExportedRule);
}

it('hides exactly the omissions that the design had when the waiver was made', async () => {
  await fc.assert(
    fc.property(arbitraryInstaller, arbitraryInstaller, (first, second) => {
      const before = withInstaller(design, first);
      const shown = problemsOf(before);
      const result = applyCommand(before, waiveCommand(before, waiver, verbatim(''), shown));
      if (!result.ok) throw new Error('refused');
      const known = new Set(shown.flatMap(omissionsOf));
      for (const problem of problemsOf(withInstaller(result.topology, second))) {
        const isKnown = omissionsOf(problem).every((each) => known.has(each));
        expect([omissionsOf(problem).length > 0, problem.waiver !== undefined]).toEqual([
          true,
          isKnown,
        ]);
      }
    }),
    { numRuns: 25 },
  );
});

it('lets a stored waiver without `covers` hide every omission', () => {
  const stored = { ...design, checks: { ...design.checks, waivers: [waiver] } };
  const problems = problemsOf(withInstaller(stored, 'kubekey'));
  expect(new Set(problems.map((each) => each.waiver !== undefined))).toEqual(new Set([true]));
});
