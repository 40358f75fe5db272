import type { ClusterState } from './verdict.ts';

/**
 * The three colours. `green`: every request is answered. `amber`: some requests fail, or the result
 * depends on an open question. `red`: the API stops. `judge` decides which one a verdict has.
 */
export type VerdictColour = 'green' | 'amber' | 'red';

/** The colour of the worst state. A lack of redundancy loses no request, so it is green. */
export function colourOfStates(states: readonly Pick<ClusterState, 'api'>[]): VerdictColour {
  if (states.some(({ api }) => api === 'unavailable')) return 'red';
  return states.some(({ api }) => api === 'partial') ? 'amber' : 'green';
}
