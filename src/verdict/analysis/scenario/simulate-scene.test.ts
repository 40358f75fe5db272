import { describe, expect, it } from 'vitest';
import { withDeviceCards, deviceBalancerId } from '../../../design/graph/device-cards.ts';
import { explainScenario } from './explain-scenario.ts';
import type { Scenario } from '../verdict.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import type { PlayedScene, PlayedShape } from './played-scene.ts';
import { simulateScene } from './simulate-scene.ts';

const stacked = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build();
const external = topology()
  .zones(3)
  .controlPlanes(2)
  .externalEtcd(3)
  .loadBalancers(1)
  .vip('10.0.0.100')
  .build();

function sceneOf(design: Topology, scenario: Scenario, before?: Scenario): PlayedScene {
  const index = indexTopology(design);
  return simulateScene(index, scenario, explainScenario(index, scenario, before));
}

function shapeAfter(design: Topology, id: string, ...failed: string[]): PlayedShape | undefined {
  return sceneOf(design, { failed }).shapes.get(id);
}

describe('a failure', () => {
  it('takes down everything inside, and is named as the reason', () => {
    const { shapes } = sceneOf(stacked, { failed: ['zone-a'] });
    expect(shapes.get('zone-a')).toMatchObject({ fate: 'failed' });
    const dead = { fate: 'dead', why: 'above', about: 'zone-a' };
    expect(shapes.get('host-m1')).toMatchObject(dead);
    expect(shapes.get('m1')).toMatchObject(dead);
    expect(shapes.get('host-m2')).toBeUndefined();
    expect(shapes.get('m2')).toBeUndefined();
  });

  it('can be a process: the rest of the component continues', () => {
    expect(shapeAfter(stacked, 'm1', 'm1:kube-scheduler')).toEqual({
      fate: 'impaired',
      why: 'processes',
      about: 'kube-scheduler',
    });
    expect(shapeAfter(stacked, 'm1', 'm1:kube-apiserver')).toMatchObject({
      fate: 'unusable',
      why: 'processes',
    });
  });
});

describe('running but unusable', () => {
  it('a master that lost its own member, while the cluster has a quorum', () => {
    expect(shapeAfter(stacked, 'm1', 'e1')).toMatchObject({ fate: 'unusable', why: 'store' });
    expect(shapeAfter(stacked, 'm2', 'e1')).toBeUndefined();
  });

  it('everything behind a cluster without a quorum', () => {
    const { shapes } = sceneOf(stacked, { failed: ['host-m1', 'host-m2'] });
    expect(shapes.get('m3')).toMatchObject({ fate: 'unusable', why: 'quorum' });
    expect(shapes.get('e3')).toMatchObject({ fate: 'unusable', why: 'quorum' });
    expect(shapes.get('lb1')).toMatchObject({ fate: 'unusable', why: 'backends' });
    expect(shapes.get('vip')).toMatchObject({ fate: 'unusable' });
  });

  it('a VIP without a holder', () => {
    const failed = ['lb1:keepalived', 'lb2:keepalived'];
    expect(shapeAfter(stacked, 'vip', ...failed)).toMatchObject({
      fate: 'unusable',
      why: 'holder',
    });
  });
});

describe('an etcd cluster', () => {
  it('counts its voters', () => {
    expect(shapeAfter(external, 'etcd')).toEqual({ up: 3, voters: 3, quorum: 2 });
    expect(shapeAfter(external, 'etcd', 'e1')).toEqual({ up: 2, voters: 3, quorum: 2 });
    expect(shapeAfter(external, 'etcd', 'e1', 'e2')).toMatchObject({ up: 1, fate: 'unusable' });
  });

  it('may be out of space', () => {
    const { shapes } = sceneOf(external, { failed: ['etcd:space'] });
    expect(shapes.get('etcd')).toMatchObject({ fate: 'impaired', why: 'space' });
    expect(shapes.get('e1')).toMatchObject({ fate: 'impaired', why: 'space' });
    expect(shapes.get('vip')).toMatchObject({ fate: 'impaired', why: 'writes' });
    expect(shapes.get('m1')).toBeUndefined();
  });
});

describe('VIP', () => {
  it('is marked at its holder', () => {
    const { shapes, moves } = sceneOf(stacked, { failed: [] });
    const holders = [...shapes].filter(([, { holds }]) => holds !== undefined);
    expect(holders).toEqual([['lb1', { holds: 'vip' }]]);
    expect(moves).toEqual([]);
  });

  it('moves in the step that causes it, not in later ones', () => {
    const failed = ['lb1'];
    const moved = sceneOf(stacked, { failed }, { failed: [] });
    expect(moved.moves).toEqual([{ endpoint: 'vip', from: 'lb1', to: 'lb2' }]);
    expect(moved.shapes.get('lb1')).toMatchObject({ fate: 'failed', lost: 'vip' });
    expect(moved.shapes.get('lb2')).toMatchObject({ holds: 'vip', took: true });
    const later = sceneOf(stacked, { failed: ['lb1', 'm1'] }, { failed });
    expect(later.moves).toEqual([]);
    expect(later.shapes.get('lb2')).toEqual({ holds: 'vip' });
  });
});

describe('link', () => {
  const line = { id: 'x', from: 'lb1', to: 'm1' };

  it('fails alone, or together with one of its ends', () => {
    const [link] = stacked.links;
    const { id = '', from = '', to = '' } = link ?? {};
    expect(sceneOf(stacked, { failed: [id] }).link({ id, from, to })).toBe('failed');
    expect(sceneOf(stacked, { failed: ['zone-a'] }).link(line)).toBe('dead');
    expect(sceneOf(stacked, { failed: ['m2'] }).link(line)).toBeUndefined();
  });

  it('carries the VIP only to its holder', () => {
    const scene = sceneOf(stacked, { failed: [] });
    const process = 'keepalived' as const;
    expect(scene.link({ id: 'a', from: 'vip', to: 'lb1', process })).toBe('carries');
    expect(scene.link({ id: 'b', from: 'vip', to: 'lb2', process })).toBeUndefined();
    const failed = sceneOf(stacked, { failed: ['lb1:keepalived'] });
    expect(failed.link({ id: 'a', from: 'vip', to: 'lb1', process })).toBe('failed');
  });

  it('is disconnected if its ends are', () => {
    const scene = sceneOf(stacked, { failed: [], cuts: [['zone-a']] });
    expect(scene.link({ id: 'x', from: 'lb1', to: 'm2' })).toBe('cut');
    expect(scene.link({ id: 'y', from: 'lb1', to: 'm1' })).toBeUndefined();
    expect(scene.link({ id: 'z', from: 'lb2', to: 'm3' })).toBeUndefined();
  });

  it('still works between other locations', () => {
    const scene = sceneOf(stacked, { failed: [], cuts: [['zone-a', 'zone-b']] });
    expect(scene.link({ id: 'x', from: 'lb1', to: 'm2' })).toBe('cut');
    expect(scene.link({ id: 'y', from: 'lb1', to: 'm3' })).toBeUndefined();
  });
});

describe('partition', () => {
  it('marks its locations, and what is lost behind it', () => {
    const { shapes } = sceneOf(stacked, { failed: [], cuts: [['zone-a']] });
    expect(shapes.get('zone-a')).toEqual({ cutFrom: '' });
    expect(shapes.get('m1')).toMatchObject({ fate: 'unusable', why: 'quorum' });
    expect(shapes.get('m2')).toBeUndefined();
    expect(shapes.get('vip')).toMatchObject({ fate: 'impaired' });
  });

  it('names the other location', () => {
    const { shapes } = sceneOf(stacked, { failed: [], cuts: [['zone-a', 'zone-b']] });
    expect(shapes.get('zone-a')).toMatchObject({ cutFrom: 'zone-b' });
    expect(shapes.get('zone-b')).toMatchObject({ cutFrom: 'zone-a' });
  });
});

it('shows a lost device, and the next one at work', () => {
  const design = topology().zones(3).stacked(3).externalLoadBalancer(['zone-a', 'zone-b']).build();
  const { links } = withDeviceCards(indexTopology(design)).topology;
  const scene = sceneOf(design, { failed: ['zone-a'] });
  expect(scene.shapes.get('f5:device-1')).toMatchObject({ fate: 'dead', about: 'zone-a' });
  expect(scene.shapes.get('f5:device-2')).toBeUndefined();
  expect(scene.shapes.get(deviceBalancerId('f5:device-2'))).toEqual({ took: true });
  expect(links.slice(0, 2).map(scene.link)).toEqual(['dead', 'carries']);
  expect(shapeAfter(design, 'f5:device-2', 'f5:device-2')?.fate).toBe('failed');
});
