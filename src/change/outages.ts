import { message } from '../design/model/message.ts';
import type { ClusterHealth, ChangeStep } from './change-plan.ts';

/**
 * Joins each step that ends without the API with the following ones, up to the step that brings the
 * API back. Nobody may stop between them, and a script asks only once.
 */
export function withShortOutages(
  start: ClusterHealth,
  steps: readonly ChangeStep[],
): readonly ChangeStep[] {
  // Nothing is taken away from a cluster whose API is down already.
  if (start.api === 'unavailable') return steps;
  const result: ChangeStep[] = [];
  let down: ChangeStep[] = [];
  for (const step of steps) {
    if (step.after.api === 'unavailable') down.push(step);
    else {
      result.push(joined(down, step));
      down = [];
    }
  }
  // The target design itself has no API, and the plan lists its errors.
  return [...result, ...down];
}

function joined(earlier: readonly ChangeStep[], last: ChangeStep): ChangeStep {
  const [first] = earlier;
  if (first === undefined) return last;
  const all = [...earlier, last];
  const { looks: _, ...rest } = last;
  return {
    ...rest,
    title: message({ en: 'Without a pause: {steps}' }, { steps: all.map(({ title }) => title) }),
    hosts: [...new Set(all.flatMap(({ hosts }) => hosts))],
    run: [...earlier.flatMap(({ run, check }) => [...run, ...check]), ...last.run],
    undo: all.toReversed().flatMap(({ undo }) => undo),
    during: first.during,
    warnings: first.warnings,
    losesApi: true,
    noReturn: all.some(({ noReturn }) => noReturn),
  };
}
