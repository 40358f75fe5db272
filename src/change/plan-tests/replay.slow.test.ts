import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { arbitrarySoundDesign } from '../../testing/generators/arbitrary-design.ts';
import { arbitraryCast, designFromRoles } from '../../testing/generators/cast-design.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { replayPlan } from '../../testing/plans/replay-plan.ts';
import type { Topology } from '../../design/model/topology.ts';
import { PlanDraft } from '../plan-draft.ts';
import { planChange } from '../make-plan.ts';

/** Designs whose hosts and endpoints have addresses, as those of running clusters have. */
const running: fc.Arbitrary<Topology> = fc
  .record({
    design: arbitrarySoundDesign,
    vip: fc.constantFrom('10.0.0.100', '10.0.0.101'),
    name: fc.constantFrom('', 'api.example', 'new.example'),
    version: fc.constantFrom('1.35.2', '1.35.2', '1.35.2', '1.36.2'),
  })
  .map(({ design, vip, name, version }) => {
    const { endpoints, cluster } = withAddressesByName(design);
    for (const endpoint of endpoints) if ('address' in endpoint) endpoint.address = vip;
    cluster.endpoint = name;
    cluster.kubernetesVersion = version;
    return design;
  });

function inIpv6(design: Topology): Topology {
  return JSON.parse(JSON.stringify(design).replaceAll('"10.0.0.', '"fd00::')) as Topology;
}

/** Carries out the plan between two designs, and returns its number of steps. */
function planAndReplay(from: Topology, to: Topology): number {
  const plan = planChange(from, to);
  const [first, last] = [plan.start, plan.steps.at(-1)?.after];
  // Skips plans with an API outage, in which commands that need the API may have to wait.
  if (first.api === 'unavailable' || last?.api === 'unavailable') return 0;
  const outages = plan.steps.filter(({ losesApi }) => losesApi);
  if (outages.some(({ kind }) => kind !== 'hand-over-vip')) return 0;
  expect(replayPlan(from, plan)).toEqual([]);
  return plan.steps.length;
}

it('every command of a plan finds what it needs, and every check decides', async () => {
  let carriedOut = 0;
  await fc.assert(
    fc.property(running, running, fc.boolean(), (one, other, ipv6) => {
      const [from, to] = ipv6 ? [inIpv6(one), inIpv6(other)] : [one, other];
      carriedOut += planAndReplay(from, to);
    }),
    { numRuns: 60 },
  );
  expect(carriedOut).toBeGreaterThan(150);
});

it('every host can get every other role', async () => {
  let carriedOut = 0;
  await fc.assert(
    fc.property(arbitraryCast, arbitraryCast, fc.boolean(), (one, other, shares) => {
      // Uses 8443 if load balancers share hosts with masters, whose API servers have 6443.
      const port = shares ? 8443 : 6443;
      const [from, to] = [one, other].map((roles) =>
        designFromRoles(
          roles.map((role) => (role === 'balancing master' && !shares ? 'master' : role)),
          port,
        ),
      ) as [Topology, Topology];
      carriedOut += planAndReplay(from, to);
    }),
    { numRuns: 40 },
  );
  expect(carriedOut).toBeGreaterThan(300);
});

it('has no step that ends without the API, if the API works before and after the plan', async () => {
  let handedOver = 0;
  const works = (design: Topology): boolean => {
    const { start, usableMasters, index } = new PlanDraft(design, design, new Set());
    return start.api !== 'unavailable' && usableMasters === index.controlPlanes.length;
  };
  await fc.assert(
    fc.property(running, running, (from, to) => {
      fc.pre(works(from));
      const { steps, goal } = planChange(from, to);
      fc.pre(works(goal));
      expect(steps.filter(({ after }) => after.api === 'unavailable')).toEqual([]);
      // Steps that are merged into one outage must not need the API, so they cannot use kubectl or
      // join.sh.
      const joined = steps.filter(({ title }) => title.data?.['steps'] !== undefined);
      expect(JSON.stringify(joined.map(({ run }) => run))).not.toMatch(/kubectl|join\.sh/);
      handedOver += steps.filter(({ kind }) => kind === 'hand-over-vip').length;
    }),
    { numRuns: 50 },
  );
  expect(handedOver).toBeGreaterThan(3);
});
