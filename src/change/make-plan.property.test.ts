import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitraryDesign, arbitrarySoundDesign } from '../testing/generators/arbitrary-design.ts';
import { arbitraryTopology } from '../testing/generators/arbitrary-topology.ts';
import { countCases } from '../testing/generators/count-cases.ts';
import { evaluateScenario } from '../verdict/analysis/evaluate.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { findIntegrityIssues } from '../design/model/parsing/integrity.ts';
import type { Topology } from '../design/model/topology.ts';
import type { ChangePlan } from './change-plan.ts';
import { designsDiffer } from './compare/designs-differ.ts';
import { planChange } from './make-plan.ts';
import { planReport } from './output/plan-report.ts';

const anyDesign = fc.oneof(
  { weight: 3, arbitrary: arbitrarySoundDesign },
  { weight: 1, arbitrary: arbitraryDesign },
);

/** The last design of a plan. Undefined if it has no steps. */
const finalDesign = ({ steps }: ChangePlan): Topology | undefined => steps.at(-1)?.topology;

describe('planChange', () => {
  it('reaches the target design through valid designs', async () => {
    let planned = 0;
    await fc.assert(
      fc.property(anyDesign, anyDesign, (from, to) => {
        const plan = planChange(from, to);
        planned += plan.steps.length > 0 ? 1 : 0;
        const last = finalDesign(plan) ?? plan.goal;
        // The note on firewalls comes with every new host, and explains no difference.
        const notes = plan.notes.filter(({ text }) => !text.en.includes('firewall that you'));
        const asWanted = plan.obstacles.length + notes.length > 0 || !designsDiffer(plan.goal, to);
        expect([designsDiffer(last, plan.goal), asWanted]).toEqual([false, true]);
        for (const { topology } of plan.steps) expect(findIntegrityIssues(topology)).toEqual([]);
      }),
    );
    expect(planned).toBeGreaterThan(0);
  });

  it('shows the state after each step, and keeps the quorum and the redundancy of both designs, or warns', async () => {
    const reached = countCases();
    await fc.assert(
      fc.property(arbitrarySoundDesign, arbitrarySoundDesign, (from, to) => {
        const { start, steps } = planChange(from, to);
        const least = Math.min(start.spareMembers, steps.at(-1)?.after.spareMembers ?? 0);
        for (const { during, after, losesApi, warnings, topology } of steps) {
          reached(from);
          const [state] = evaluateScenario(indexTopology(topology), { failed: [] });
          expect(after.api).toBe(state?.api);
          expect(state?.etcd).toContainEqual(after.etcd);
          expect(after.etcd?.quorum).toBe(true);
          // With at most two voters, the quorum is unavoidably lost while one member moves or
          // restarts.
          const isAlone = losesApi && (during.etcd?.voters ?? 0) <= 2;
          expect(during.etcd?.quorum === true || isAlone).toBe(true);
          const spares = Math.min(during.spareMembers, after.spareMembers);
          expect(spares >= least || warnings.length > 0).toBe(true);
        }
      }),
    );
  });

  it('keeps the remaining quorum after a lost host, which is removed first', async () => {
    await fc.assert(
      fc.property(arbitrarySoundDesign, arbitrarySoundDesign, fc.nat(), (from, to, at) => {
        const dead = from.hosts[at % from.hosts.length]?.id ?? '';
        const { start, steps } = planChange(from, to, { dead: [dead] });
        expect(steps.length === 0 || start.etcd?.quorum === true).toBe(true);
        for (const { after } of steps) expect(after.etcd?.quorum).toBe(true);
        const kinds = steps.map(({ kind }) => kind);
        expect(kinds.indexOf('remove-dead-host')).toBeLessThanOrEqual(1);
      }),
    );
  });

  it('handles any two designs', async () => {
    await fc.assert(
      fc.property(arbitraryTopology(), arbitraryTopology(), (from, to) => {
        for (const [a, b] of [
          [from, to],
          [from, { ...to, components: from.components, hosts: from.hosts }],
        ] as const) {
          const names = { from: a.metadata.name, to: b.metadata.name };
          expect(
            planReport({ ...planChange(a, b), running: a, problems: [] }, names, 'en'),
          ).toMatch(/^# /);
        }
      }),
    );
  });

  it('is the same for the same designs, and empty for equal ones', async () => {
    await fc.assert(
      fc.property(anyDesign, anyDesign, (from, to) => {
        expect(JSON.stringify(planChange(structuredClone(from), to))).toBe(
          JSON.stringify(planChange(from, structuredClone(to))),
        );
        expect(planChange(from, structuredClone(from))).toMatchObject({ steps: [], obstacles: [] });
      }),
      { numRuns: 8 },
    );
  });
});
