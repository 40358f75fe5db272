import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { addressesByName } from '../../bundle/runbook/on-script.ts';
import { hasAddress } from '../../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../../design/model/topology.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { replayPlan } from '../../testing/plans/replay-plan.ts';
import { topology } from '../../testing/topology-builder.ts';
import type { ChangePlan } from '../change-plan.ts';
import { planChange } from '../make-plan.ts';
import { hostsOfPlan } from '../output/plan-bundle.ts';

/**
 * A small pool, so that two designs often assign the same address to different hosts or endpoints.
 */
const pool = Array.from({ length: 6 }, (_, at) => `10.0.0.${100 + at}`);

const designs = fc
  .record({
    front: fc.constantFrom('none', 'dns', 'vip', 'vip', 'kube-vip', 'external'),
    balancers: fc.integer({ min: 1, max: 2 }),
    other: fc.constantFrom('lb-2', 'master-3', 'worker-1'),
    isSecondAddress: fc.boolean(),
    addresses: fc.shuffledSubarray(pool, { minLength: 3, maxLength: 3 }),
  })
  .map(({ front, balancers, other, isSecondAddress, addresses }) => {
    const [ofApi = '', ofBalancer = '', ofOther = ''] = addresses;
    const builder = topology().stacked(3).workers(1);
    if (front === 'kube-vip') builder.kubeVip(ofApi);
    else if (front === 'external') builder.externalLoadBalancer();
    else builder.loadBalancers(balancers);
    if (front === 'vip') builder.vip(ofApi);
    if (front === 'dns') builder.dnsName(['lb1']);
    const design = withAddressesByName(builder.build());
    for (const endpoint of design.endpoints.filter(hasAddress)) endpoint.address = ofApi;
    for (const host of design.hosts) {
      if (host.name === 'lb-1') host.addresses = [ofBalancer];
      if (host.name === other)
        host.addresses = [...(isSecondAddress ? host.addresses : []), ofOther];
    }
    return design;
  });

/** Pairs in which the address of a load balancer becomes the VIP, often with other changes. */
const repairs = fc
  .record({
    balancers: fc.integer({ min: 1, max: 2 }),
    wanted: fc.integer({ min: 2, max: 3 }),
    clients: fc.constantFrom('unstated', 'address', 'name', 'record', 'all records'),
    isLast: fc.boolean(),
    masters: fc.constantFrom(3, 3, 5),
    vrrp: fc.constantFrom({}, { authentication: true, vrrpVersion: 2 } as const),
  })
  .map(({ balancers, wanted, clients, isLast, masters, vrrp }) => {
    const number = isLast && clients !== 'unstated' && clients !== 'name' ? balancers : 1;
    const address = `10.0.0.1${number}`;
    const endpoint = clients === 'unstated' ? '' : clients === 'address' ? address : 'api.example';
    const nodes = (count: number) => topology().stacked(count).workers(1);
    const running = nodes(3).loadBalancers(balancers);
    if (clients === 'record') running.dnsName([`lb${number}`]);
    if (clients === 'all records') running.dnsName(['lb1', 'lb2'].slice(0, balancers));
    const target = nodes(masters).loadBalancers(wanted).vip(address, vrrp);
    const from = withAddressesByName(running.cluster({ endpoint }).build());
    const to = withAddressesByName(target.cluster({ endpoint }).build());
    to.hosts.find(({ name }) => name === `lb-${number}`)!.addresses = ['10.0.0.4'];
    return { from, to, dropsRecord: clients === 'all records' && balancers > 1 };
  });

const pairs = fc.oneof(
  { arbitrary: fc.record({ from: designs, to: designs }), weight: 4 },
  repairs,
);

const endpointAddresses = ({ endpoints }: Topology): string[] =>
  endpoints.filter(hasAddress).map(({ address }) => address);
const hostAddresses = ({ hosts }: Topology): string[] =>
  hosts.flatMap(({ addresses }) => addresses);

const plans = new Map<string, ChangePlan>();

/** The first two tests draw the same pairs, so each pair is planned once. */
function planOf(from: Topology, to: Topology): ChangePlan {
  const key = JSON.stringify([from, to]);
  const plan = plans.get(key) ?? planChange(from, to);
  plans.set(key, plan);
  return plan;
}

it('logs in at no address that can move', async () => {
  const reached = countCases();
  await fc.assert(
    fc.property(pairs, ({ from, to }) => {
      const plan = planOf(from, to);
      const moving = [from, to].flatMap(endpointAddresses);
      const addresses = addressesByName(hostsOfPlan(plan));
      const script = plan.steps
        .flatMap(({ run, check, undo }) => [...run, ...check, ...undo])
        .flatMap((item) => ('commands' in item ? item.commands : (item.byHand?.isDone ?? [])))
        .join('\n');
      for (const [, hosts = ''] of script.matchAll(/\.\/on (?:--\w+ )*([\w.,-]+)/g)) {
        reached(from);
        for (const host of hosts.split(','))
          expect(moving).not.toContain(addresses.get(host) ?? host);
      }
    }),
    { numRuns: 30 },
  );
});

it('starts no address that a host still has, and refuses nothing else', async () => {
  const [planned, refused] = [countCases(), countCases()];
  await fc.assert(
    fc.property(pairs, ({ from, to }) => {
      const { steps, obstacles } = planOf(from, to);
      // The addresses that hosts hold. It includes those of removed hosts, which keep them.
      const held = new Set([from, to].flatMap(hostAddresses));
      for (const { kind, hosts, topology: after } of steps) {
        // Only a host with nothing but a load balancer releases an address. The next test checks
        // when it may do so.
        const roles = after.components.filter(({ host }) => hosts.includes(host));
        if (kind === 'keep-address' && roles.every((each) => each.kind === 'load-balancer')) {
          const stay = [after, to].flatMap(hostAddresses);
          for (const address of held) if (!stay.includes(address)) held.delete(address);
        }
        expect(endpointAddresses(after).filter((address) => held.has(address))).toEqual([]);
      }
      (obstacles.length > 0 ? refused : planned)(from);
      expect(obstacles.length > 0).toBe(
        [from, to].flatMap(endpointAddresses).some((each) => held.has(each)),
      );
    }),
    { numRuns: 30 },
  );
});

it('keeps the address of a load balancer without a new certificate or a restart', async () => {
  await fc.assert(
    fc.property(repairs, ({ from, to, dropsRecord }) => {
      const plan = planChange(from, to);
      const kinds = plan.steps.map(({ kind }) => kind);
      expect(kinds.slice(0, 3)).toEqual(['prepare', 'add-address', 'keep-address']);
      expect(JSON.stringify(plan.steps[0]?.run)).not.toContain(
        `./on ${to.hosts.find(({ addresses }) => addresses.includes('10.0.0.4'))?.name} `,
      );
      expect(kinds.slice(3).filter((kind) => !/^(?:add|install)-/.test(kind))).toEqual(
        dropsRecord ? ['move-clients'] : [],
      );
      expect(replayPlan(from, plan)).toEqual([]);
    }),
    { numRuns: 15 },
  );
});
