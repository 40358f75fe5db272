import { describe, expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { failureModelOf } from '../structure/failure-model.ts';
import { failureEventsOf } from './events.ts';
import { inLocationOrder } from './location-order.ts';

function eventIdsOf(document: Topology): string[] {
  return failureEventsOf(failureModelOf(indexTopology(document))).map(({ id }) => id);
}

describe('failureEventsOf', () => {
  it('sorts by location and omits what does not affect the API', () => {
    const document = topology().zones(2).stacked(2).workers(2).loadBalancers(1).vip('').build();
    expect(eventIdsOf(document)).toEqual([
      'zone-a',
      'host-m1',
      'm1',
      'e1',
      'host-lb1',
      'lb1',
      'zone-b',
      'host-m2',
      'm2',
      'e2',
    ]);
  });

  it('includes processes, etcd space and a cloud load balancer if they have a value', () => {
    const document = topology().stacked(1).kubeVip('').cloudLoadBalancer().build();
    expect(eventIdsOf(document)).toEqual(['cloud', 'host-m1', 'm1', 'm1:kube-vip', 'e1']);
    const { availability } = document.assumptions;
    availability['kube-scheduler'] = 0.9;
    availability['etcd-space'] = 0.9;
    availability.host = 1;
    expect(eventIdsOf(document)).toEqual([
      'cloud',
      'etcd:space',
      'm1',
      'm1:kube-scheduler',
      'm1:kube-vip',
      'e1',
    ]);
  });

  it('prefers the value of an element, also 1 for one that never fails', () => {
    const document = topology().stacked(1).build();
    document.hosts[0]!.availability = 1;
    document.components[0]!.availability = 0.25;
    const events = failureEventsOf(failureModelOf(indexTopology(document)));
    expect(
      events.map(({ id, unavailability, overridden }) => [id, unavailability, overridden]),
    ).toEqual([
      ['m1', 0.75, true],
      ['e1', 0.0001, false],
    ]);
  });
});

describe('inLocationOrder', () => {
  it('contains every location, host and component once, even in circular domains', () => {
    const document = topology().zones(3).stacked(3).loadBalancers(2).build();
    document.failureDomains[0]!.parent = 'zone-b';
    document.failureDomains[1]!.parent = 'zone-a';
    const order = inLocationOrder(failureModelOf(indexTopology(document)));
    const { failureDomains, hosts, components } = document;
    expect(order.toSorted()).toEqual(
      [...failureDomains, ...hosts, ...components].map(({ id }) => id).toSorted(),
    );
    expect(order.indexOf('host-m3')).toBe(order.indexOf('zone-c') + 1);
  });
});
