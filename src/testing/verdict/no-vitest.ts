/** Replaces vitest when test files are loaded only for their rule tables. Nothing runs. */
function doNothing(): void {
  // Empty on purpose, so that `describe` and `it` register no tests.
}

const inert = Object.assign(doNothing, { each: () => doNothing });

export const describe = inert;
export const it = inert;
export const test = inert;
export const expect = doNothing;
