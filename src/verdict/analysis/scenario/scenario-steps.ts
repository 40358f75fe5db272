import type { ScenarioStep } from '../../../design/model/topology.ts';
import type { Scenario } from '../verdict.ts';

/**
 * Returns the failures and cuts that remain after the steps, in the order in which they first
 * happened. Steps without effect are ignored, such as failing an element twice. `join` removes the
 * cut between the same locations, in either order. Only the first two locations of a step count.
 * Unknown ids are kept, and evaluateScenario ignores them.
 */
export function scenarioAfter(steps: readonly ScenarioStep[]): Scenario {
  const failed = new Set<string>();
  const cuts = new Map<string, readonly string[]>();
  for (const { action, targets } of steps) {
    switch (action) {
      case 'fail':
        for (const id of targets) failed.add(id);
        break;
      case 'restore':
        for (const id of targets) failed.delete(id);
        break;
      case 'cut':
        if (targets.length > 0 && !cuts.has(cutKey(targets))) {
          cuts.set(cutKey(targets), endsOfCut(targets));
        }
        break;
      case 'join':
        cuts.delete(cutKey(targets));
        break;
    }
  }
  return cuts.size === 0
    ? { failed: [...failed] }
    : { failed: [...failed], cuts: [...cuts.values()] };
}

function endsOfCut(targets: readonly string[]): readonly string[] {
  return [...new Set(targets)].slice(0, 2);
}

function cutKey(targets: readonly string[]): string {
  return endsOfCut(targets).toSorted().join(' ');
}
