import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import {
  beginSimulation,
  stepBack,
  toggleFailed,
  type Simulation,
} from '../../store/simulation.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { runSimulation } from './run-simulation.ts';

const index = indexTopology(
  topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build(),
);

/** The holder of the VIP after the steps. */
function vipHolderAfter(simulation: Simulation): string | null | undefined {
  const [side] = runSimulation(index, simulation).report.sides;
  return side?.unmoved[0]?.holder ?? side?.state.vipHolders[0]?.holder;
}

describe('play', () => {
  const lost = toggleFailed(beginSimulation(), 'lb1');

  it('leaves a VIP where it moved, whatever follows', () => {
    expect(vipHolderAfter(beginSimulation())).toBe('lb1');
    expect(vipHolderAfter(lost)).toBe('lb2');
    const back = toggleFailed(lost, 'lb1');
    expect(vipHolderAfter(back)).toBe('lb2');
    const later = toggleFailed(back, 'm1');
    expect(vipHolderAfter(later)).toBe('lb2');
    expect(runSimulation(index, later).report.sides[0]?.moves).toEqual([]);
  });

  it('returns a result for every undone step', () => {
    const later = toggleFailed(lost, 'm1');
    expect(runSimulation(index, later).scenario.failed).toEqual(['lb1', 'm1']);
    expect(runSimulation(index, stepBack(later)).scenario.failed).toEqual(['lb1']);
    const start = runSimulation(index, stepBack(stepBack(later)));
    expect(start.scenario.failed).toEqual([]);
    expect(start.report.api).toBe('available');
  });

  it('computes the same request only once', () => {
    const simulation = toggleFailed(lost, 'm1');
    expect(runSimulation(index, simulation)).toBe(
      runSimulation(index, { ...simulation, firstCutLocation: 'zone-a' }),
    );
  });
});
