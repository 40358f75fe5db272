import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { nextSketchStep } from '../../../design/commands/layers/sketch-steps.ts';
import { switchEndpoint } from '../../../design/commands/layers/switch-endpoint.ts';
import { endpointKinds } from '../../../design/model/schema/endpoints.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { arbitraryDrop, LineUser, type PaletteDrop } from './line-user.ts';

const arbitraryDrops = (least: number, most: number) =>
  fc.array(arbitraryDrop, { minLength: least, maxLength: most, size: 'max' });

const usualCards = (
  ['load-balancer', 'load-balancer', 'control-plane', 'control-plane', 'control-plane'] as const
).map((kind): PaletteDrop => ({ item: { make: 'component', kind } }));

const green = /^Survives /;
const fewRuns = { numRuns: Number(process.env['QUORATE_FC_RUNS'] ?? 7) };

it('the main button leads to green after any drops, and never raises the number of errors', async () => {
  await fc.assert(
    fc.property(arbitraryDrops(1, 12), (all) => {
      expect(new LineUser().dropFromPalette(all).reachGreen()).toMatch(green);
    }),
    fewRuns,
  );
});

it('the main button leads to green after any deletions too', async () => {
  await fc.assert(
    fc.property(arbitraryDrops(3, 12), fc.array(fc.nat(), { maxLength: 3 }), (all, deletions) => {
      const user = new LineUser().dropFromPalette(all);
      for (const at of deletions) {
        const { links, components, endpoints } = user.index.topology;
        const ids = [...links, ...components, ...endpoints].map(({ id }) => id);
        user.edit({ type: 'remove', ids: ids.slice(at % ids.length).slice(0, 1) });
      }
      expect(user.reachGreen()).toMatch(green);
    }),
    fewRuns,
  );
});

it('two load balancers and three masters in any order are green after one click', async () => {
  await fc.assert(
    fc.property(fc.shuffledSubarray(usualCards, { minLength: 5 }), (order) => {
      const { index } = new LineUser().dropFromPalette(order);
      const choices = nextSketchStep(index)?.choices ?? [];
      expect(choices).toHaveLength(2);
      for (const { command } of choices) {
        const user = new LineUser(index.topology);
        user.edit(command);
        expect(user.sentence).toBe('Survives the loss of any one host');
        expect(user.errors).toEqual([]);
      }
    }),
    fewRuns,
  );
});

it('the main button leads to green with each kind of API address', async () => {
  const kinds = fc.constantFrom(...endpointKinds);
  await fc.assert(
    fc.property(arbitraryDrops(0, 8), kinds, arbitraryDrops(0, 4), (before, kind, after) => {
      const user = new LineUser().dropFromPalette([
        ...before,
        { item: { make: 'endpoint', kind: 'vip' } },
      ]);
      user.edit(switchEndpoint(user.index, user.index.topology.endpoints[0]!.id, kind));
      expect(user.dropFromPalette(after).reachGreen()).toMatch(green);
    }),
  );
});

it('asks whether a sketched VIP can move between its zones, and believes either answer', () => {
  const zone: PaletteDrop = { item: { make: 'failure-domain', kind: 'zone' } };
  const asked = new LineUser().dropFromPalette([...usualCards, zone, zone, zone]);
  asked.edit(nextSketchStep(asked.index)?.choices[0]?.command);
  expect(asked.sentence).toContain(
    'Survives the loss of any one host or zone, if zone-a and zone-b share a VLAN',
  );
  const [yes, no] = asked.assessment.answers.map(({ label, commands }) => {
    const user = new LineUser(asked.index.topology);
    user.edit({ type: 'batch', label, commands });
    return user;
  });
  expect(yes?.sentence).toBe(
    'Survives the loss of any one host or zone, if there are independent links between zone-a, zone-b and zone-c',
  );
  expect(no?.sentence).toMatch(/^Fails if /);
  expect(no!.reachGreen()).toMatch(green);
});

it('leads masters with real addresses in separate subnets to green', () => {
  const design = topology()
    .zones(3)
    .stacked(3)
    .with((drawn) => {
      drawn.hosts.forEach((host, at) => {
        host.addresses = [`10.${at}.0.11`];
        drawn.network.hostSubnets.push({
          cidr: `10.${at}.0.0/24`,
          failureDomain: host.failureDomain,
          stretched: false,
        });
      });
    })
    .cluster({ endpoint: '' });
  expect(new LineUser(design.build()).reachGreen()).toMatch(green);
});

it('names all masters that do not start with IPv6 addresses, and leads to green', () => {
  const design = topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('fd00:20::a')
    .cluster({ endpoint: '' })
    .with(({ hosts }) => hosts.forEach((host, at) => void (host.addresses = [`fd00:20::1${at}`])));
  const user = new LineUser(design.build());
  expect(user.sentence).toMatch(/kube-apiserver does not start on master-1, master-2, master-3$/);
  expect(user.reachGreen()).toMatch(green);
  expect(user.story).toEqual(['click: Use IPv6 for pods and services']);
});
