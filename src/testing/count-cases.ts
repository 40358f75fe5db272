import { expect, onTestFinished } from 'vitest';

/**
 * For a property whose assertions are in a loop or a branch, which would pass if no case got there.
 * Call the result next to the assertion, with the generated case. The test fails if fewer than
 * `least` different cases did.
 */
export function countCases(least = 5): (generated: unknown) => void {
  const cases = new Set<unknown>();
  onTestFinished(({ task }) => {
    // A property that fails stops early, so its count says nothing.
    if (task.result?.state === 'fail') return;
    expect(cases.size, 'cases that reached the assertion').toBeGreaterThanOrEqual(least);
  });
  return (generated) => void cases.add(generated);
}
