import { expect, onTestFinished } from 'vitest';

/**
 * Guards a property test against passing without reaching its assertion. Call the returned function
 * with the generated case next to the assertion. The test fails if fewer than `least` distinct
 * cases get there.
 */
export function countCases(least = 5): (generated: unknown) => void {
  const cases = new Set<unknown>();
  onTestFinished(({ task }) => {
    // Skips the check if the test already failed, because it then stopped early.
    if (task.result?.state === 'fail') return;
    expect(cases.size, 'cases that reached the assertion').toBeGreaterThanOrEqual(least);
  });
  return (generated) => void cases.add(generated);
}
