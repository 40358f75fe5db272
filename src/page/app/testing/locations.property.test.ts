import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DesignDraft } from '../../../design/commands/draft.ts';
import { growLayer } from '../../../design/commands/layers/grow.ts';
import { shrinkLayer } from '../../../design/commands/layers/shrink.ts';
import { nextSketchStep } from '../../../design/commands/layers/sketch-steps.ts';
import { planHostSpread } from '../../../design/commands/moving/spread-hosts.ts';
import { domainChain } from '../../../design/graph/topology-index.ts';
import { layoutGridOf } from '../../../design/layout/grid.ts';
import { verbatim } from '../../../design/model/message.ts';
import {
  componentKinds,
  failureDomainKinds,
  type ComponentKind,
  type LocationKind,
} from '../../../design/model/topology.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { LineUser } from './line-user.ts';

const arbitraryGesture = fc.record({
  action: fc.constantFrom(
    'card',
    'card',
    'location',
    'location',
    'step',
    'grow',
    'shrink',
    'spread',
  ),
  layer: fc.constantFrom(...componentKinds),
  on: fc.option(fc.nat(30), { nil: undefined, freq: 2 }),
});
type Gesture = typeof arbitraryGesture extends fc.Arbitrary<infer Value> ? Value : never;

function drawWithLocationKind(kind: LocationKind, gestures: readonly Gesture[]): LineUser {
  const user = new LineUser();
  for (const { action, layer, on } of gestures) {
    const { index } = user;
    const draft = new DesignDraft(index);
    const peers = index.topology.components.filter((each) => each.kind === layer);
    if (action === 'card') user.dropFromPalette([{ item: { make: 'component', kind: layer }, on }]);
    if (action === 'location')
      user.dropFromPalette([{ item: { make: 'failure-domain', kind }, on }]);
    if (action === 'step') user.edit(nextSketchStep(index)?.choices.at(-1)?.command);
    if (action === 'spread') user.edit(planHostSpread(index, index.hosts.keys()));
    if (action === 'grow') growLayer(draft, layer);
    if (action === 'shrink') shrinkLayer(draft, peers, 1);
    user.edit(draft.toBatch(verbatim(action)));
  }
  return user;
}

/** The names of the hosts in each location. */
const hostsByLocation = ({ index }: LineUser): string[] =>
  index.topology.failureDomains.map(({ id }) =>
    (index.hostsIn.get(id) ?? []).map(({ name }) => name).join(' '),
  );

function dropCards(user: LineUser, ...kinds: ComponentKind[]): LineUser {
  return user.dropFromPalette(kinds.map((kind) => ({ item: { make: 'component', kind } })));
}

/** Drops a location on each of the named hosts. An empty name is the free canvas. */
function dropLocations(user: LineUser, kind: LocationKind, ...names: string[]): LineUser {
  for (const name of names) {
    const { failureDomains, hosts } = user.index.topology;
    const at = [...failureDomains, ...hosts].findIndex((each) => each.name === name);
    user.dropFromPalette([{ item: { make: 'failure-domain', kind }, on: at < 0 ? undefined : at }]);
  }
  return user;
}

const masters = ['master-1', 'master-2', 'master-3'];
const threeMasters = (user = new LineUser()): LineUser =>
  dropCards(user, 'control-plane', 'control-plane', 'control-plane');

it('the same gestures with zones, racks or hypervisors give the same placement and frames', async () => {
  const spread = countCases();
  await fc.assert(
    fc.property(fc.array(arbitraryGesture, { minLength: 6, maxLength: 16 }), (gestures) => {
      const [zones, ...others] = (['zone', 'rack', 'hypervisor'] as const).map((kind) => {
        const user = drawWithLocationKind(kind, gestures);
        return { hosts: hostsByLocation(user), frames: layoutGridOf(user.index).frames.length };
      });
      expect(others).toEqual([zones, zones]);
      if (zones!.hosts.filter((names) => names !== '').length > 1) spread(gestures);
    }),
  );
});

describe.each(failureDomainKinds)('a dropped %s', (kind) => {
  it('takes the host under it, and its share of the other rows', () => {
    const user = threeMasters(dropCards(new LineUser(), 'load-balancer', 'load-balancer'));
    dropLocations(user, kind, 'master-2', 'master-3', 'master-1');
    expect(hostsByLocation(user)).toEqual(['lb-1 master-2', 'lb-2 master-3', 'master-1']);
  });

  it('keeps the host under it when the next one is dropped', () => {
    const user = dropLocations(threeMasters(), kind, 'master-2', '', '');
    expect(hostsByLocation(user)[0]).toBe('master-2');
  });

  it('takes a host with a real address only if it is dropped on that host', () => {
    const user = new LineUser(topology().stacked(3).build());
    expect(hostsByLocation(dropLocations(user, kind, '', 'master-2'))).toEqual(['', 'master-2']);
  });
});

it('a zone that is dropped on a host takes the rack of that host along', () => {
  const user = dropLocations(threeMasters(), 'rack', '', '', '');
  const { index } = dropLocations(user, 'zone', ...masters);
  const paths = index.topology.hosts.map(({ failureDomain }) =>
    domainChain(index, failureDomain)
      .map(({ name }) => name)
      .join(' '),
  );
  expect(paths).toEqual(['rack-1 zone-a', 'rack-2 zone-b', 'rack-3 zone-c']);
});

it('new hosts go into the racks inside a zone', () => {
  const user = dropLocations(new LineUser(), 'zone', '');
  dropLocations(user, 'rack', 'zone-a', 'zone-a', 'zone-a');
  expect(hostsByLocation(threeMasters(user))).toEqual(['', ...masters]);
});

it('the answer “A separate rack for each” uses the empty racks', () => {
  const user = new LineUser(topology().stacked(3).kubeVip('10.0.0.100').build());
  dropLocations(user, 'rack', '', '', '').click(user.edits[0]!);
  expect(hostsByLocation(user)).toEqual(masters);
});
