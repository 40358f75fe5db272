import { message } from '../../design/model/message.ts';
import type { ClusterHealth, ChangeStep } from '../change-plan.ts';

/**
 * Merges each step that leaves the API down with the following ones, up to the step that brings it
 * back. So the operator does not pause during the outage, and the script asks only once.
 */
export function mergeOutageSteps(
  start: ClusterHealth,
  steps: readonly ChangeStep[],
): readonly ChangeStep[] {
  // Merges nothing if the API is already down before the plan.
  if (start.api === 'unavailable') return steps;
  const result: ChangeStep[] = [];
  let down: ChangeStep[] = [];
  for (const step of steps) {
    if (step.after.api === 'unavailable') down.push(step);
    else {
      result.push(mergeSteps(down, step));
      down = [];
    }
  }
  // Steps remain in `down` only if the API is down in the target design itself. The plan lists that
  // design's errors.
  return [...result, ...down];
}

function mergeSteps(earlier: readonly ChangeStep[], last: ChangeStep): ChangeStep {
  const [first] = earlier;
  if (first === undefined) return last;
  const all = [...earlier, last];
  const { looks: _, ...rest } = last;
  return {
    ...rest,
    title: message({ en: 'Back to back: {steps}' }, { steps: all.map(({ title }) => title) }),
    hosts: [...new Set(all.flatMap(({ hosts }) => hosts))],
    changes: all.flatMap(({ changes }) => changes),
    run: [...earlier.flatMap(({ run, check }) => [...run, ...check]), ...last.run],
    undo: all.toReversed().flatMap(({ undo }) => undo),
    during: first.during,
    warnings: first.warnings,
    losesApi: true,
    noReturn: all.some(({ noReturn }) => noReturn),
  };
}
