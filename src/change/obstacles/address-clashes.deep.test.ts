import { expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { planWithTexts, withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';

/** A design with one load balancer, lb-1, at 10.0.0.11. */
const oneBalancer = () => withAddressesByName(topology().stacked(3).loadBalancers(1).build());

function balancerPair(vip: string, addresses = ['10.0.0.4']) {
  const design = withAddressesByName(topology().stacked(3).loadBalancers(2).vip(vip).build());
  design.hosts.find(({ name }) => name === 'lb-1')!.addresses = addresses;
  return design;
}

function withNewMasterAddress(design: Topology) {
  design.hosts.find(({ name }) => name === 'master-1')!.addresses = ['10.0.0.29'];
  return design;
}

function withWorker(design: Topology) {
  design.components.push({ kind: 'worker', id: 'w', name: 'lb-1', host: 'host-lb1' });
  return design;
}

it.each([
  [
    'a master to a VIP',
    oneBalancer(),
    withNewMasterAddress(balancerPair('10.0.0.21')),
    /^master-1 still has/,
  ],
  [
    'a load balancer that is a worker too',
    withWorker(oneBalancer()),
    withWorker(balancerPair('10.0.0.11')),
    /^lb-1 still has 10\.0\.0\.11/,
  ],
  [
    'a load balancer that takes a master’s address',
    oneBalancer(),
    withNewMasterAddress(balancerPair('10.0.0.11', ['10.0.0.21'])),
    /^lb-1 still has/,
  ],
  ['a VIP to a host', balancerPair('10.0.0.11'), oneBalancer(), /still has 10\.0\.0\.11.* lb-1/],
  [
    'a host to a VIP in another spelling',
    balancerPair('10.0.0.9', ['10.0.0.4', 'FD00:0::5']),
    balancerPair('fd00::5'),
    /^lb-1 still has fd00::5/,
  ],
  [
    'a VIP that is also a login',
    balancerPair('10.0.0.4'),
    balancerPair('10.0.0.9'),
    /both have 10\.0\.0\.4/,
  ],
])('has no steps if an address goes from %s', (_, from, to, reason) => {
  const { plan, obstacles } = planWithTexts(from, to);
  expect([plan.steps.length, plan.files.length]).toEqual([0, 0]);
  expect(obstacles).toEqual([expect.stringMatching(reason)]);
});

it.each([
  ['the first of the two plans that it advises', oneBalancer(), balancerPair('10.0.0.9'), []],
  ['the second of them', balancerPair('10.0.0.9'), balancerPair('10.0.0.11'), []],
  ['a VIP with the address of a lost host', oneBalancer(), balancerPair('10.0.0.11'), ['host-lb1']],
  [
    'a host that only lists the VIP that it holds',
    balancerPair('10.0.0.9', ['10.0.0.5', '10.0.0.9']),
    balancerPair('10.0.0.9'),
    [],
  ],
])('has steps for %s', (_, from, to, dead) => {
  const { titles, obstacles } = planWithTexts(from, to, dead);
  expect(obstacles).toEqual([]);
  expect(titles).not.toEqual([]);
});

it('warns if a VIP takes the address of a lost host, and asks whether that is free', () => {
  const { plan, steps } = planWithTexts(oneBalancer(), balancerPair('10.0.0.11'), ['host-lb1']);
  expect(plan.notes.map((note) => renderMessage(note, 'en')).join()).toContain(
    '10.0.0.11, the address of the lost host lb-1',
  );
  expect(steps('prepare')[0]?.check).toContain('ip neigh show to 10.0.0.11');
  expect(steps('keep-address')).toEqual([]);
});

it('calls the API unavailable until a lost only load balancer has its successor', () => {
  const { steps } = planWithTexts(oneBalancer(), balancerPair('10.0.0.11'), ['host-lb1']).plan;
  expect(steps.find(({ after }) => after.api !== 'unavailable')?.kind).toBe('add-load-balancer');
});
