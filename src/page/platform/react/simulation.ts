import { useMemo, useSyncExternalStore } from 'react';
import type { SimulationResult } from './run-simulation.ts';
import {
  topologyIndex,
  useThrottledPositionFreeIndex,
  useDocument,
  useSession,
} from './workspace.tsx';
import { shownSimulationIn } from '../../store/mode.ts';

type Player = typeof import('./run-simulation.ts');

let player: Player | null = null;
const waiting = new Set<() => void>();

/** Loads the simulator, which is needed only for failures. Rejects if it cannot be loaded. */
export async function loadSimulator(): Promise<void> {
  player ??= await import('./run-simulation.ts');
  for (const tell of waiting) tell();
}

const loadedSimulator = (): Player | null => player;

function subscribeToSimulatorLoad(tell: () => void): () => void {
  waiting.add(tell);
  return () => waiting.delete(tell);
}

/** What happens if only this element fails. Null before the simulator loads. */
export function useSingleFailure(id: string): ReturnType<Player['simulateSingleFailure']> | null {
  const index = useThrottledPositionFreeIndex();
  const loaded = useSyncExternalStore(subscribeToSimulatorLoad, () => player);
  return useMemo(() => loaded?.simulateSingleFailure(index, id) ?? null, [loaded, index, id]);
}

/** Effects of the simulated failures. Null without a simulation or before the simulator loads. */
export function useSimulationResult(): SimulationResult | null {
  const simulation = useSession(shownSimulationIn);
  // Subscribe to the topology only during a simulation. Otherwise the canvas would re-render on
  // every edit.
  const design = useDocument((state) => simulation && state.topology);
  const loaded = useSyncExternalStore(subscribeToSimulatorLoad, loadedSimulator, loadedSimulator);
  if (simulation === null || design === null || loaded === null) return null;
  return loaded.runSimulation(topologyIndex(design), simulation);
}
