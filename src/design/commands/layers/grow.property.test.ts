import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { familiesWithFixes } from '../../../advice/diagnostic-fixes.ts';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';
import { indexTopology, type TopologyIndex } from '../../graph/topology-index.ts';
import type { ComponentKind, Topology } from '../../model/topology.ts';
import type { Command } from '../command.ts';
import { possibleOffers } from '../offers/offer.ts';
import { planAddSimilarHost, planShrinkLayer, planGrowLayer } from './count-layer.ts';

const hardware = { interface: 'ens192', cpus: 6, disk: 'nvme' } as const;
const settings = { software: 'nginx', idleTimeout: 7200 } as const;

/** Designs in which no host and no load balancer has the defaults. */
const designs: fc.Arbitrary<Topology> = fc
  .record({
    zones: fc.constantFrom(0, 2, 3),
    masters: fc.integer({ min: 1, max: 4 }),
    external: fc.constantFrom(0, 0, 1, 2, 4),
    balancers: fc.constantFrom(1, 2, 'on masters'),
  })
  .map(({ zones, masters, external, balancers }) => {
    const builder = topology().zones(zones);
    if (external === 0) builder.stacked(masters);
    else builder.controlPlanes(masters).externalEtcd(external);
    if (typeof balancers === 'string') builder.loadBalancersOnMasters();
    else builder.loadBalancers(balancers);
    const design = builder.vip('10.0.0.100').build();
    for (const host of design.hosts) Object.assign(host, hardware);
    for (const each of design.components) {
      if (each.kind === 'load-balancer') Object.assign(each, settings);
    }
    return design;
  });

const componentIdsOf = (
  { topology: { components } }: TopologyIndex,
  kind: ComponentKind,
): string[] => components.flatMap((each) => (each.kind === kind ? each.id : []));

const componentKindsOn = (index: TopologyIndex, host: string): string =>
  (index.componentsOnHost.get(host) ?? [])
    .map(({ kind }) => kind)
    .toSorted()
    .join();

/** Everything that fixes, advice, the goal, the page and `edit` can do to a design. */
function possibleEditsOf(index: TopologyIndex): (readonly [string, readonly Command[]])[] {
  const offers = familiesWithFixes.flatMap((family) => [...possibleOffers(index, family(index))]);
  const buttons = index.topology.components.flatMap((each) => [
    planAddSimilarHost(index, each),
    planGrowLayer(index, componentIdsOf(index, each.kind)),
  ]);
  return [
    ...offers.map(({ id, commands }) => [id, commands] as const),
    ...runDiagnostics(index).flatMap(({ rule, fix }) =>
      fix ? [[rule, fix.commands] as const] : [],
    ),
    ...buttons.flatMap((command) => (command ? [['a button', [command]] as const] : [])),
  ];
}

it('makes every new host like its peers, whoever adds it', async () => {
  let seen = 0;
  await fc.assert(
    fc.property(designs, (design) => {
      const before = indexTopology(design);
      for (const [way, commands] of possibleEditsOf(before)) {
        const after = indexTopology(runCommands(design, ...commands));
        const addresses = after.topology.hosts.flatMap((host) => host.addresses);
        expect({ way, addresses }).toEqual({ way, addresses: [...new Set(addresses)] });
        // Adding a witness also gives the existing masters a member.
        const peer = componentKindsOn(
          way.startsWith('add-witness') ? after : before,
          before.controlPlanes[0]?.host ?? '',
        );
        for (const component of after.topology.components) {
          const { id, host, kind } = component;
          if (before.components.has(id) || before.hosts.has(host)) continue;
          seen += 1;
          const found = {
            way,
            host: after.hosts.get(host),
            component,
            kinds: componentKindsOn(after, host),
          };
          expect(found).toMatchObject({
            host: hardware,
            ...(kind === 'load-balancer' && { component: settings }),
            ...(kind === 'control-plane' && { kinds: peer }),
          });
        }
      }
    }),
  );
  expect(seen).toBeGreaterThan(100);
});

it('leaves no part of a master behind when its layer shrinks', async () => {
  await fc.assert(
    fc.property(designs, (design) => {
      const before = indexTopology(design);
      const command = planShrinkLayer(before, componentIdsOf(before, 'control-plane'));
      fc.pre(command !== undefined);
      const after = indexTopology(runCommands(design, command));
      const gone = before.controlPlanes.filter(({ id }) => !after.components.has(id));
      expect(gone).not.toEqual([]);
      expect(gone.filter(({ host }) => after.hosts.has(host))).toEqual([]);
    }),
  );
});
