import { describe, expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { topology } from '../testing/topology-builder.ts';
import { failureTargetKind, resolveElement, resolveScenario } from './names.ts';

const index = indexTopology(
  topology()
    .zones(2)
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.9')
    .with(({ components, scenarios }) => {
      components[0]!.name = 'a/b';
      components[1]!.name = 'lb-2';
      scenarios.push({ id: 's1', name: 'first', steps: [] });
    })
    .build(),
);

describe('KIND:NAME', () => {
  it.each([
    ['zone:zone-a', 'zone-a'],
    ['host:lb-1', 'host-lb1'],
    ['zone-a', 'zone-a'],
    ['lb-1', 'host-lb1'],
    ['load-balancer:lb-1/proxy', 'lb1:proxy'],
    ['component:a/b', 'm1'],
    ['master:a/b/kube-scheduler', 'm1:kube-scheduler'],
    ['etcd-cluster:etcd/space', 'etcd:space'],
    ['component:lb-2/kube-apiserver', 'm2:kube-apiserver'],
    ['endpoint:vip', 'vip'],
    ['link:lb1-m1', 'lb1-m1'],
  ])('%s resolves to %s', (argument, id) => {
    expect(resolveElement(index, argument)).toBe(id);
  });

  it.each([
    ['nobody', 'Nothing is named "nobody". Use KIND:NAME, or one of these names: zone-a'],
    ['lb-2', '2 elements are named "lb-2"'],
    ['etcd', 'not a part that can fail separately'],
    ['zone:', 'Unknown zone ""'],
    ['host:nobody', 'Unknown host "nobody". Valid names: master-1'],
    ['component:lb-2', '2 elements are named "lb-2". Use an ID: m2, lb2'],
    ['component:lb-1/etcd', 'lb-1/keepalived, lb-1/proxy'],
    ['etcd:etcd-1/disk', 'no part that can fail separately'],
    ['etcd-cluster:etcd', 'not a part that can fail separately. Valid parts: etcd/space'],
    ['__proto__:x', 'KIND:NAME'],
  ])('%s is refused', (argument, reason) => {
    expect(() => resolveElement(index, argument)).toThrow(reason);
  });
});

it('a master comes before the etcd member that has its name and host', () => {
  const stacked = indexTopology(
    topology()
      .stacked(3)
      .with(({ components }) => {
        for (const each of components) if (each.host === 'host-m1') each.name = 'cp-1';
        components.find(({ id }) => id === 'e2')!.name = 'master-3';
      })
      .build(),
  );
  expect(resolveElement(stacked, 'component:cp-1')).toBe('m1');
  expect(resolveElement(stacked, 'etcd:cp-1')).toBe('e1');
  expect(() => resolveElement(stacked, 'component:master-3')).toThrow('Use an ID');
});

it('scenarios are found by name or id', () => {
  expect(resolveScenario(index, 'first').id).toBe('s1');
  expect(resolveScenario(index, 's1').id).toBe('s1');
  expect(() => resolveScenario(index, 'second')).toThrow('Saved scenarios: first');
});

it('everything that can fail has a kind', () => {
  const kinds = ['zone-a', 'host-m1', 'm1', 'vip', 'lb1:proxy', 'etcd:space'].map((id) =>
    failureTargetKind(index, id),
  );
  expect(kinds).toEqual(['zone', 'host', 'control-plane', 'vip', 'process', 'space']);
});
