import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { applyCommand } from '../apply.ts';
import type { Command } from '../command.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import type { ComponentKind, Topology } from '../../model/topology.ts';
import { planShrinkLayer, planGrowLayer } from './count-layer.ts';

const design = topology().zones(3).loadBalancers(2).controlPlanes(3).externalEtcd(3).build();

function changeLayer(
  of: Topology,
  kind: ComponentKind,
  how: (index: ReturnType<typeof indexTopology>, ids: readonly string[]) => Command | undefined,
): Topology | undefined {
  const ids = of.components.flatMap((each) => (each.kind === kind ? [each.id] : []));
  const command = how(indexTopology(of), ids);
  if (command === undefined) return undefined;
  const result = applyCommand(of, command);
  if (!result.ok) throw new Error(result.reason.text.en);
  return result.topology;
}

const countOfKind = (of: Topology | undefined, kind: ComponentKind): number | undefined =>
  of?.components.filter((each) => each.kind === kind).length;

it('adds a host where there are the fewest, and etcd members in steps of two', () => {
  const balanced = changeLayer(design, 'load-balancer', planGrowLayer);
  expect(countOfKind(balanced, 'load-balancer')).toBe(3);
  expect(balanced?.hosts.at(-1)?.failureDomain).toBe('zone-c');
  expect(countOfKind(changeLayer(design, 'etcd', planGrowLayer), 'etcd')).toBe(5);
  expect(countOfKind(changeLayer(design, 'control-plane', planGrowLayer), 'control-plane')).toBe(4);
});

it('takes hosts away again, but never the last one', () => {
  expect(
    countOfKind(
      changeLayer(changeLayer(design, 'etcd', planGrowLayer)!, 'etcd', planShrinkLayer),
      'etcd',
    ),
  ).toBe(3);
  const one = changeLayer(design, 'load-balancer', planShrinkLayer);
  expect(one?.hosts).toHaveLength(design.hosts.length - 1);
  expect(changeLayer(one!, 'load-balancer', planShrinkLayer)).toBeUndefined();
});

it('keeps the number of voters odd when masters have etcd members', () => {
  const stacked = topology().zones(3).stacked(3).build();
  expect(countOfKind(changeLayer(stacked, 'control-plane', planGrowLayer), 'etcd')).toBe(5);
  expect(countOfKind(changeLayer(stacked, 'control-plane', planShrinkLayer), 'etcd')).toBe(1);
});

it('gives a master its stacked etcd member back, instead of adding a host', () => {
  const stacked = topology().zones(3).stacked(3).build();
  const { id, host } = indexTopology(stacked).etcdMembers[1]!;
  const grown = changeLayer(
    runCommands(stacked, { type: 'remove', ids: [id] }),
    'etcd',
    planGrowLayer,
  )!;
  expect(grown.hosts).toEqual(stacked.hosts);
  expect(indexTopology(grown).etcdMembers.map((each) => each.host)).toContain(host);
  expect(grown.etcdClusters[0]?.members).toHaveLength(3);
});
