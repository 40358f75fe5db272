import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { countCases } from '../../testing/generators/count-cases.ts';
import { topology } from '../../testing/topology-builder.ts';
import { verbatim } from '../model/message.ts';
import { topologySchema, type Host, type Topology } from '../model/topology.ts';
import { applyOrThrow } from './apply.ts';
import { batch } from './batch.ts';
import type { Command } from './command.ts';
import { tryPlan } from './definition.ts';

const base = topology()
  .zones(3)
  .domain('hypervisor', 'esx-1')
  .loadBalancers(2)
  .stacked(3)
  .workers(4)
  .vip('10.0.0.100')
  .build();
const hostIds = base.hosts.map(({ id }) => id);
const balancerIds = base.components.flatMap(({ id, kind }) => (kind === 'load-balancer' ? id : []));

const someHost = fc.constantFrom(...hostIds);
const someRole = fc.constantFrom(...base.components.map(({ id }) => id));
const someDomain = fc.constantFrom(...base.failureDomains.map(({ id }) => id));
const someName = fc.constantFrom('worker-1', 'lost-1', 'lost-2', 'fra-wk-1');
const someAddress = fc.constantFrom('10.0.0.6', '10.0.0.77', '10.7.0.1', '10.7.0.2');
const someHosts = fc.subarray(hostIds);
const seriesName = (at: number): string => `${base.failureDomains[at % 3]?.name}-node-${at}`;

/** A design with all that an edit of a host can affect: questions, VLANs, suggestions, positions. */
const someDesign: fc.Arbitrary<Topology> = fc
  .record({
    asked: someHosts,
    inVlan: someHosts,
    suggested: someHosts,
    inSeries: someHosts,
    placed: someHosts,
    leftOut: fc.subarray(['lost-1', 'worker-1', '10.7.0.1']),
    environment: fc.constantFrom(base.cluster.environment, 'aws'),
  })
  .map(({ asked, inVlan, suggested, inSeries, placed, leftOut, environment }) =>
    topologySchema.parse({
      ...base,
      cluster: { ...base.cluster, environment },
      hosts: base.hosts.map((host, at) => ({
        ...host,
        failureDomain: base.failureDomains[at % 3]?.id,
        ...(inVlan.includes(host.id) && { vlan: 120 }),
        ...(inSeries.includes(host.id) && { name: seriesName(at) }),
        ...(suggested.includes(host.id) && { placeholders: [seriesName(at), ...host.addresses] }),
      })),
      layout: Object.fromEntries(placed.map((id) => [id, { x: 1, y: 2 }])),
      checks: {
        ...base.checks,
        ...(asked.length > 0 && {
          unknown: [
            ...asked.map((element) => ({ fact: 'address', element })),
            ...(asked.length % 2 ? balancerIds.map((element) => ({ fact: 'port', element })) : []),
          ],
        }),
        ...(leftOut.length > 0 && {
          leftOut: leftOut.map((about) => ({ kind: 'host', place: 'hosts.ini:1', about })),
        }),
      },
    }),
  );

const update = (
  collection: 'hosts' | 'components',
  id: fc.Arbitrary<string>,
  patch: fc.Arbitrary<Record<string, unknown>>,
): fc.Arbitrary<Command> =>
  fc
    .record(
      { id, patch, placeholder: fc.constant(true as const) },
      { requiredKeys: ['id', 'patch'] },
    )
    .map((fields) => ({ type: 'update-element', collection, ...fields }));

const hostPatch = fc.record(
  {
    name: someName,
    addresses: fc.array(someAddress, { maxLength: 1 }),
    vlan: fc.constantFrom(120, 130),
  },
  { requiredKeys: [] },
);
const usualCommand = fc.oneof<fc.Arbitrary<Command>[]>(
  update('hosts', someHost, hostPatch),
  update('components', fc.constantFrom(...balancerIds), fc.constant({ port: 8443 })),
  fc
    .tuple(someHost, fc.option(someDomain))
    .map(([host, failureDomain]) => ({ type: 'move-host', host, failureDomain })),
  fc
    .tuple(someHost, someName, fc.array(someRole, { maxLength: 2 }))
    .map(([id, name, also]) => ({ type: 'rename', id, name, also })),
);
const rareCommand = fc.oneof<fc.Arbitrary<Command>[]>(
  update('hosts', someHost, fc.record({ failureDomain: someDomain })),
  update('hosts', someHost, fc.constant({ addresses: 'wrong' })),
  update('hosts', someRole, hostPatch),
  update('components', someRole, fc.record({ host: someHost })),
  someDomain.map((id) => ({ type: 'rename', id, name: 'fra' })),
  fc.constant({ type: 'add-failure-domain', kind: 'rack' }),
);
const someCommands = fc.array(
  fc.oneof({ weight: 12, arbitrary: usualCommand }, { weight: 1, arbitrary: rareCommand }),
  { minLength: 2, maxLength: 20, size: 'max' },
);

const inOneBatch = (design: Topology, commands: readonly Command[], edit = applyOrThrow) =>
  batch.apply(design, { type: 'batch', label: verbatim(''), commands }, edit);

it('gives the result or the refusal of its commands in turn', async () => {
  const reached = countCases();
  await fc.assert(
    fc.property(someDesign, someCommands, (design, commands) => {
      const inTurn = tryPlan(() => commands.reduce(applyOrThrow, design));
      const atOnce = tryPlan(() => inOneBatch(design, commands));
      expect(atOnce).toStrictEqual(inTurn);
      expect(atOnce.plan === design).toBe(inTurn.plan === design);
      if (inTurn.plan) reached(commands);
    }),
  );
});

/** The commands that run on a design with more than a few hosts. */
function passesOf(design: Topology, commands: readonly Command[]): Command[] {
  const edit = vi.fn<typeof applyOrThrow>(applyOrThrow);
  inOneBatch(design, commands, edit);
  return edit.mock.calls.flatMap(([{ hosts }, command]) => (hosts.length > 3 ? command : []));
}

it.each<[string, Partial<Host>]>([
  ['typed addresses', {}],
  ['a VLAN', { vlan: 120 }],
  ['no address', { addresses: [] }],
  ['a placeholder address', { addresses: ['10.0.9.9'], placeholders: ['10.0.9.9'] }],
])('shows the whole design only to the first of many edits of workers with %s', (_, fields) => {
  const plain = topology().zones(1).stacked(3).workers(20).build();
  const hosts = plain.hosts.map((host, at) => (at < 3 ? host : { ...host, ...fields }));
  const failureDomain = plain.failureDomains[0]!.id;
  const commands = hosts.slice(3).flatMap(({ id }, at): Command[] => [
    { type: 'rename', id, name: `new-${id}` },
    { type: 'move-host', host: id, failureDomain },
    { type: 'update-element', collection: 'hosts', id, patch: { addresses: [`10.7.0.${at + 9}`] } },
  ]);
  expect(passesOf({ ...plain, hosts }, commands)).toEqual([commands[0]]);
});
