import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import { buildGoalDesign } from './build.ts';
import { downtimeOfTopology } from './choose.ts';
import { usualGoal, type Goal } from './goal.ts';
import { hostTotal, type GoalFront, type HostCounts } from './layout.ts';
import { survivingLayouts } from './survivors.ts';
import { computeTolerance } from '../../verdict/analysis/compute-tolerance.ts';

/**
 * The templates whose layout the goal search can also produce. It tries external etcd only for many
 * `nodes`.
 */
const cases: readonly (readonly [id: string, front: GoalFront, masters: number, nodes: number])[] =
  [
    ['stacked-3-zones', 'own-hosts', 3, 100],
    ['lb-on-masters', 'on-masters', 3, 100],
    ['stacked-5-2-2-1', 'own-hosts', 5, 100],
    ['external-5-5-3-zones', 'own-hosts', 5, 1000],
    ['cloud-3-zones', 'outside', 3, 100],
  ];

it.each(cases)('no design beats %s at its own demand', (id, front, masters, nodes) => {
  const template = templateById(id)!.build();
  const index = indexTopology(template);
  const { environment } = template.cluster;
  const { tolerates, withoutZone } = computeTolerance(index);
  const survive = {
    hosts: tolerates.host!.tolerated,
    zones: tolerates.zone!.tolerated,
    hostToo: withoutZone === 'none',
  };
  const goal: Goal = { ...usualGoal, survive, environment, nodes, mostHosts: 15 };
  const isExternal = template.etcdClusters[0]!.placement === 'external';
  const isAlike = (size: HostCounts): boolean =>
    size.front === front && size.masters === masters && size.etcd > 0 === isExternal;
  const best = [...survivingLayouts(goal)].find(({ size }) => isAlike(size))!;
  const used = new Set(
    template.components.filter(({ kind }) => kind !== 'worker').map(({ host }) => host),
  );
  expect(used.size).toBe(hostTotal(best.size));
  const own = downtimeOfTopology(template)!.minutesPerYear;
  expect(own).toBeLessThan(
    downtimeOfTopology(buildGoalDesign(goal, best.layout))!.minutesPerYear * 1.001,
  );
  expect(runDiagnostics(index).filter(({ severity }) => severity !== 'info')).toEqual([]);
});
