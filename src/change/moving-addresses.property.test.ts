import fc from 'fast-check';
import { expect, it } from 'vitest';
import { addressesByName } from '../bundle/runbook/on-script.ts';
import { hasAddress } from '../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../design/model/topology.ts';
import { countCases } from '../testing/count-cases.ts';
import { withAddressesByName } from '../testing/planned.ts';
import { topology } from '../testing/topology-builder.ts';
import { planChange } from './make-plan.ts';
import { hostsOfPlan } from './plan-bundle.ts';

/** Few addresses, so that two designs often give one to different owners. */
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

const ofEndpoints = ({ endpoints }: Topology): string[] =>
  endpoints.filter(hasAddress).map(({ address }) => address);
const ofHosts = ({ hosts }: Topology): string[] => hosts.flatMap(({ addresses }) => addresses);

it('logs in at no address that can move', () => {
  const reached = countCases();
  fc.assert(
    fc.property(designs, designs, (from, to) => {
      const plan = planChange(from, to);
      const moving = [from, to].flatMap(ofEndpoints);
      const addresses = addressesByName(hostsOfPlan(plan));
      const script = plan.steps
        .flatMap(({ run, check, undo }) => [...run, ...check, ...undo])
        .flatMap((item) => ('commands' in item ? item.commands : []))
        .join('\n');
      for (const [, hosts = ''] of script.matchAll(/\.\/on (?:--\w+ )*([\w.,-]+)/g)) {
        reached(from);
        for (const host of hosts.split(','))
          expect(moving).not.toContain(addresses.get(host) ?? host);
      }
    }),
  );
});

it('starts no address that a host still has, and refuses nothing else', () => {
  const [planned, refused] = [countCases(), countCases()];
  fc.assert(
    fc.property(designs, designs, (from, to) => {
      const { steps, obstacles } = planChange(from, to);
      // A host that a step removes from the cluster still has its addresses.
      const held = new Set([from, to].flatMap(ofHosts));
      const started = steps.flatMap((step) => ofEndpoints(step.topology));
      (obstacles.length > 0 ? refused : planned)(from);
      expect(started.filter((address) => held.has(address))).toEqual([]);
      expect(obstacles.length > 0).toBe(
        [from, to].flatMap(ofEndpoints).some((each) => held.has(each)),
      );
    }),
  );
});
