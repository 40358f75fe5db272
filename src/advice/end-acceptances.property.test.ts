import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Command } from '../design/commands/command.ts';
import { indexTopology, type TopologyIndex } from '../design/graph/topology-index.ts';
import { acceptedElements } from '../design/model/requirements/waivers.ts';
import type { Topology } from '../design/model/topology.ts';
import { countCases } from '../testing/generators/count-cases.ts';
import { topology } from '../testing/topology-builder.ts';
import { judge } from '../verdict/judge/judge.ts';
import { lossAcceptanceOf } from './accept-loss.ts';
import { withoutNeedlessAcceptances } from './end-acceptances.ts';
import { designAfter } from './next-changes.ts';

/** What the user has not told Quorate. Each opens a question. */
const unknowns = {
  link: ({ failureDomains }) => void delete failureDomains[2]!.ownLines,
  subnet: ({ network }) => {
    network.hostSubnets = [];
  },
  storage: ({ failureDomains, hosts }) => {
    failureDomains.push({ id: 'san', kind: 'storage', name: 'san' });
    for (const host of hosts) host.storage = 'san';
  },
  settings: ({ checks }) => void (checks.unknown = [{ fact: 'settings', element: 'lb1' }]),
} satisfies Record<string, (design: Topology) => void>;

type Unknown = keyof typeof unknowns;

/** Two main sites with half of the etcd members each. The last member decides, and is in `zone`. */
function sites(masters: number, zone: string, open: readonly Unknown[], isExternal = false) {
  const main = { in: ['zone-a', 'zone-b'] };
  const design = topology().zones(3);
  if (isExternal) design.controlPlanes(2, main).externalEtcd(masters, main);
  else design.stacked(masters, main);
  return design
    .loadBalancers(2, main)
    .workers(2, main)
    .vip('10.0.0.100')
    .oneSegment()
    .with((draft) => {
      const { host } = draft.components.findLast(({ kind }) => kind === 'etcd')!;
      draft.hosts.find(({ id }) => id === host)!.failureDomain = zone;
      draft.failureDomains[2]!.ownLines = true;
      for (const each of open) unknowns[each](draft);
    });
}

const decider = ({ etcdMembers }: TopologyIndex): string => etcdMembers.at(-1)!.host;
const move = (host: string, failureDomain: string | null): Command => ({
  type: 'move-host',
  host,
  failureDomain,
});
const edited = (index: TopologyIndex, ...commands: Command[]): TopologyIndex =>
  indexTopology(withoutNeedlessAcceptances(designAfter(index, { commands })));
const acceptedIn = (index: TopologyIndex) => acceptedElements(index.topology.checks.waivers);

function accept(design: Topology): TopologyIndex {
  const acceptance = lossAcceptanceOf(indexTopology(design));
  fc.pre(acceptance !== undefined);
  return designAfter(indexTopology(design), acceptance);
}

const shapes = fc.record({
  masters: fc.constantFrom(3, 5),
  zone: fc.constantFrom('zone-a', 'zone-b'),
  isExternal: fc.boolean(),
  open: fc.subarray(Object.keys(unknowns) as Unknown[]),
});

it('ends a repaired risk whichever questions are open, so that its return is red', async () => {
  const whileOpen = countCases(7);
  await fc.assert(
    fc.property(shapes, ({ masters, zone, isExternal, open }) => {
      const start = accept(sites(masters, zone, open, isExternal).build());
      const repaired = edited(start, move(decider(start), 'zone-c'));
      if (judge(repaired).state === 'depends') whileOpen(start);
      expect(acceptedIn(repaired)).toEqual([]);
      expect(judge(edited(repaired, move(decider(start), zone))).colour).toBe('red');
    }),
    { numRuns: Math.max(20, fc.readConfigureGlobal().numRuns ?? 0) },
  );
});

it('keeps a risk that only a missing location hides', async () => {
  const hidden = countCases(4);
  await fc.assert(
    fc.property(
      shapes,
      fc.uniqueArray(fc.nat(8), { minLength: 1, maxLength: 3 }),
      (shape, picks) => {
        const start = accept(
          sites(shape.masters, shape.zone, shape.open, shape.isExternal).build(),
        );
        const { hosts } = start.topology;
        let index = start;
        for (const at of picks) {
          index = edited(index, move(hosts[at % hosts.length]!.id, null));
          if (!judge(index).fatal.includes(shape.zone)) hidden(start);
          expect(acceptedIn(index)).toEqual(acceptedIn(start));
        }
      },
    ),
    { numRuns: Math.max(20, fc.readConfigureGlobal().numRuns ?? 0) },
  );
});

it.each([
  ['the link of the third site', 'zone-c', 'through', 'link'],
  ['the location of a storage', 'san', 'parent', 'storage'],
] as const)('keeps a risk while %s, its cause, is unknown again', (_, id, key, unknown) => {
  const design = sites(3, 'zone-c', [unknown]).with(({ failureDomains }) => {
    const cause = failureDomains.find((each) => each.id === id)!;
    Object.assign(cause, { [key]: 'zone-a' }, id === 'san' && { redundant: true });
  });
  const start = accept(design.build());
  const patch = { [key]: undefined };
  const index = edited(start, { type: 'update-element', collection: 'failureDomains', id, patch });
  expect([judge(index).state, acceptedIn(index)]).toEqual(['depends', ['zone-a']]);
});

it('ends a repaired risk whose waiver does not list the problems that it covers', () => {
  const design = sites(3, 'zone-a', ['link']).with(({ checks }) =>
    checks.waivers.push({
      rule: 'failure-domain/fatal-loss',
      element: 'zone-a',
      severity: 'off',
      reason: 'Two sites',
    }),
  );
  const start = indexTopology(design.build());
  expect(acceptedIn(edited(start, move(decider(start), 'zone-c')))).toEqual([]);
});

it('keeps the risk of a single master until the new ones have a load balancer', () => {
  const start = accept(topology().cluster({ endpoint: '' }).stacked(1).build());
  const master: Command = {
    type: 'add-component',
    kind: 'control-plane',
    target: {},
    withEtcd: true,
  };
  expect(acceptedIn(edited(start, master, master))).toEqual(acceptedIn(start));
});
