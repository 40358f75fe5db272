import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import {
  beginSimulation,
  withFirstPartitionSide,
  partitionBetween,
  loadScenario,
  scenarioOf,
  stepBack,
  stepForward,
  togglePartition,
  toggleFailed,
  dropDeletedTargets,
  type Simulation,
} from './simulation.ts';

const failed = (simulation: Simulation): readonly string[] => scenarioOf(simulation).failed;
const intact = beginSimulation();

describe('failing and restoring', () => {
  it('toggle with each click on the same element', () => {
    const once = toggleFailed(intact, 'host-m1');
    expect(failed(once)).toEqual(['host-m1']);
    const twice = toggleFailed(once, 'host-m1');
    expect(failed(twice)).toEqual([]);
    expect(twice.steps.map(({ action }) => action)).toEqual(['fail', 'restore']);
  });
});

describe('steps', () => {
  const three = ['m1', 'm2', 'm3'].reduce(toggleFailed, intact);

  it('can be undone and redone, up to both ends', () => {
    const back = stepBack(stepBack(three));
    expect(failed(back)).toEqual(['m1']);
    expect(failed(stepForward(back))).toEqual(['m1', 'm2']);
    expect(stepForward(three)).toEqual(three);
    expect(stepBack(intact)).toEqual(intact);
  });

  it('stay after undo until a new one replaces them', () => {
    const other = toggleFailed(stepBack(stepBack(three)), 'e1');
    expect(failed(other)).toEqual(['m1', 'e1']);
    expect(failed(stepForward(other))).toEqual(['m1', 'e1']);
  });
});

describe('partitions', () => {
  it('are removed by naming their locations in any order', () => {
    const cut = togglePartition(intact, ['zone-a', 'zone-b']);
    expect(partitionBetween(scenarioOf(cut), ['zone-b', 'zone-a'])).toEqual(['zone-a', 'zone-b']);
    expect(partitionBetween(scenarioOf(cut), ['zone-a'])).toBeUndefined();
    const joined = togglePartition(cut, ['zone-b', 'zone-a']);
    expect(scenarioOf(joined).cuts ?? []).toEqual([]);
  });

  it('wait for the second location until any other step', () => {
    const choosing = withFirstPartitionSide(intact, 'zone-a');
    expect(togglePartition(choosing, ['zone-a', 'zone-b']).firstCutLocation).toBeNull();
    expect(toggleFailed(choosing, 'm1').firstCutLocation).toBeNull();
    const same = togglePartition(choosing, ['zone-a', 'zone-a']);
    expect(same).toEqual(intact);
  });
});

describe('a saved scenario', () => {
  const design = topology().zones(2).stacked(2).build();

  it('is loaded with all steps, which can be undone', () => {
    const steps = [
      { action: 'fail' as const, targets: ['zone-a'] },
      { action: 'cut' as const, targets: ['zone-b'] },
    ];
    const loaded = loadScenario(design, { id: 's1', name: 'two', steps });
    expect(scenarioOf(loaded)).toEqual({ failed: ['zone-a'], cuts: [['zone-b']] });
    expect(loaded.saved).toBe('s1');
    expect(failed(stepBack(loaded))).toEqual(['zone-a']);
  });

  it('drops deleted elements, and no partition changes its meaning', () => {
    const steps = [
      { action: 'fail' as const, targets: ['gone', 'm1:kube-scheduler'] },
      { action: 'cut' as const, targets: ['zone-a', 'gone'] },
      { action: 'fail' as const, targets: ['gone'] },
      { action: 'fail' as const, targets: ['m2'] },
    ];
    const loaded = loadScenario(design, { id: 's1', name: 'old', steps });
    expect(loaded.steps).toEqual([
      { action: 'fail', targets: ['m1:kube-scheduler'] },
      { action: 'fail', targets: ['m2'] },
    ]);
    expect(loaded.cursor).toBe(2);
  });
});

describe('an edit of the design', () => {
  const design = topology().zones(2).stacked(2).build();

  it('keeps a simulation unchanged if all its elements exist', () => {
    const simulation = toggleFailed(withFirstPartitionSide(intact, 'zone-a'), 'm1');
    expect(dropDeletedTargets(simulation, design)).toBe(simulation);
  });

  it('removes steps of deleted elements and adjusts the position', () => {
    const simulation = stepBack(['gone', 'm1', 'm2'].reduce(toggleFailed, intact));
    const kept = dropDeletedTargets(simulation, design);
    expect(failed(kept)).toEqual(['m1']);
    expect(failed(stepForward(kept))).toEqual(['m1', 'm2']);
  });

  it('cancels a partition whose first location was deleted', () => {
    expect(
      dropDeletedTargets(withFirstPartitionSide(intact, 'gone'), design).firstCutLocation,
    ).toBeNull();
  });
});
