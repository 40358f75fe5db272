import { describe, expect, it } from 'vitest';
import { applyCommand } from '../../design/commands/apply.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Survival } from '../../design/model/demand.ts';
import { renderMessage } from '../../design/model/message.ts';
import { runToEnd } from '../../design/model/run-to-end.ts';
import { templateById, templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { chooseDesigns } from './choose.ts';
import { usualGoal, zonesNamed } from './goal.ts';
import { missingSurvival } from '../analysis/missing-survival.ts';
import { recommendedChanges } from './recommended-changes.ts';
import { stepsToGoal } from './steps.ts';

const zone: Survival = { hosts: 1, zones: 1, hostToo: false };
const limits = { mostHosts: 15, mostZones: 3 };
const design = (id: string): Topology => templateById(id)!.build();

function way(topology: Topology, survive: Survival): readonly string[] | undefined {
  const steps = runToEnd(stepsToGoal({ survive, kind: 'zone' }, limits, indexTopology(topology)));
  return steps?.map(({ label }) => renderMessage(label, 'en'));
}

describe('the way to a goal', () => {
  it.each([
    ['bad-load-balancers-one-zone', ['Move host lb-1 to zone-b']],
    ['bad-two-zones-2-1', ['Place an etcd member of etcd-cluster in a third zone, zone-c']],
    ['stacked-3-zones', []],
  ])('from %s is the shortest', (id, labels) => {
    expect(way(design(id), zone)).toEqual(labels);
  });

  it('really reaches the goal', () => {
    for (const { build } of templates) {
      const start = build();
      const steps = runToEnd(
        stepsToGoal({ survive: zone, kind: 'zone' }, limits, indexTopology(start)),
      );
      const end = (steps ?? []).reduce((topology, { command }) => {
        const applied = applyCommand(topology, command);
        return applied.ok ? applied.topology : topology;
      }, start);
      const left = missingSurvival({ survive: zone, kind: 'zone' }, indexTopology(end));
      expect(left === 0 || steps === undefined).toBe(true);
    }
  });

  it('names the hosts that get no address in a new zone of a cloud', () => {
    const zones = zonesNamed(['zone-a', 'zone-b']);
    const survive = { hosts: 1, zones: 0, hostToo: false };
    const start = chooseDesigns({ ...usualGoal, environment: 'aws', zones, survive })[0]!.design;
    const steps = runToEnd(
      stepsToGoal({ survive: zone, kind: 'zone' }, limits, indexTopology(start)),
    );
    expect(steps?.at(-1)?.withoutAddress).toEqual(['master-3']);
    const shared = indexTopology(design('bad-two-zones-2-1'));
    const moved = runToEnd(stepsToGoal({ survive: zone, kind: 'zone' }, limits, shared));
    expect(moved?.at(-1)?.withoutAddress).toEqual([]);
  });

  it('needs no load balancer that somebody must own already', () => {
    expect(way(design('stacked'), zone)?.join()).not.toContain('external load balancer');
  });

  it('does not exist for what no design survives', () => {
    expect(way(design('stacked-3-zones'), { hosts: 1, zones: 2, hostToo: false })).toBeUndefined();
  });
});

describe('recommended changes', () => {
  const idsFor = (topology: Topology): readonly string[] =>
    runToEnd(recommendedChanges(indexTopology(topology))).map(({ id }) => id);

  it('begin with the way to the goal', () => {
    expect(idsFor(design('bad-two-zones-2-1'))[0]).toBe('goal');
  });

  it('buy no hosts for a design that survives what it must', () => {
    for (const id of ['stacked-3-zones', 'cloud-3-zones']) {
      const changes = runToEnd(recommendedChanges(indexTopology(design(id))));
      expect(changes.filter(({ hosts }) => hosts > 0)).toEqual([]);
    }
  });

  it('follow the goal of the design instead of its profile', () => {
    const strict = design('cloud-3-zones');
    strict.checks.goal = { hosts: 2, zones: 1 };
    expect(idsFor(strict)[0]).toBe('goal');
  });
});
