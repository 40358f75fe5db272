import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildConfigFiles } from '../../bundle/bundle.ts';
import { hostsFragment } from '../../bundle/kubernetes/node-settings.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { buildSite } from '../../design/site/site.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { replayPlan } from '../../testing/plans/replay-plan.ts';
import { topology } from '../../testing/topology-builder.ts';
import { filesOfHost } from '../compare/host-files.ts';
import { planChange } from '../make-plan.ts';

const name = 'k8s.corp.example';

const arbitraryDesigns = (...fronts: ('vip' | 'plain' | 'checked')[]): fc.Arbitrary<Topology> =>
  fc
    .record({
      front: fc.constantFrom(...fronts),
      balancers: fc.constantFrom(0, 2, 3),
      masters: fc.constantFrom(3, 5),
    })
    .map(({ front, balancers, masters }) => {
      const builder = topology().cluster({ endpoint: name }).stacked(masters).workers(2);
      const targets = Array.from(
        { length: balancers || masters },
        (_, at) => `${balancers > 0 ? 'lb' : 'm'}${at + 1}`,
      );
      if (front === 'vip') builder.loadBalancers(2).vip('10.0.0.100');
      else
        builder
          .loadBalancers(balancers)
          .dnsName(targets, { healthChecks: front === 'checked', ttl: 25 });
      return withAddressesByName(builder.build());
    });

const hasHealthChecks = ({ endpoints }: Topology): boolean =>
  endpoints[0]?.['healthChecks'] === true;

it('gives nodes every address of a name, or none if it has health checks', async () => {
  const reached = countCases();
  await fc.assert(
    fc.property(arbitraryDesigns('plain', 'checked'), (design) => {
      const index = indexTopology(design);
      const { endpoint, controlPlanes, workers } = buildSite(index);
      for (const { host, address } of [...controlPlanes, ...workers]) {
        const lines = filesOfHost(design, host.id)[hostsFragment]!.split('\n');
        const pinned = lines
          .filter((line) => line.endsWith(name))
          .map((line) => line.split(/\s/)[0]);
        expect(new Set(pinned)).toEqual(new Set(hasHealthChecks(design) ? [] : endpoint.addresses));
        expect(pinned[0]).not.toBe(address);
        reached(design);
      }
      const orders = buildConfigFiles(index).filter(({ path }) => /^(?:dns|network)/.test(path));
      expect(orders.map(({ path }) => path)).toEqual([
        hasHealthChecks(design) ? 'network-team.md' : 'dns/api.zone',
      ]);
      for (const text of [name, ' 25 ', ...endpoint.addresses])
        expect(orders[0]?.content).toContain(text);
    }),
    { numRuns: 20 },
  );
});

it('asks the DNS before a plan takes the name out of /etc/hosts', async () => {
  const reached = countCases();
  await fc.assert(
    fc.property(
      arbitraryDesigns('vip', 'plain', 'checked'),
      arbitraryDesigns('plain', 'checked', 'checked'),
      (from, to) => {
        const plan = planChange(from, to);
        expect(plan.obstacles).toEqual([]);
        expect(replayPlan(from, plan)).toEqual([]);
        const moved = plan.steps.find(({ kind }) => kind === 'move-clients');
        expect(hasHealthChecks(moved?.topology ?? to)).toBe(hasHealthChecks(to));
        const unpinning = plan.files.filter(
          ({ topology: each }) => !filesOfHost(each, 'host-m1')[hostsFragment]?.includes(name),
        );
        const run = JSON.stringify(plan.steps.slice(1).map((step) => step.run));
        for (const { folder } of hasHealthChecks(from) ? [] : unpinning) {
          const [before, ...after] = run.split(
            new RegExp(`--send ${folder}/hosts/(?:master|worker)`),
          );
          if (after.length === 0) continue;
          expect(before).toContain('a member of its pool');
          reached(plan);
        }
      },
    ),
    { numRuns: 20, endOnFailure: true },
  );
});
