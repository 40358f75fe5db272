import type { BundleChanges } from '../../../change/compare-bundles.ts';

export const noChanges: BundleChanges = { files: new Map(), removed: [] };

/** First lines of the blocks of changed lines, for moving between them. */
export function changeStarts(changed: readonly number[]): number[] {
  return changed.filter((line, at) => at === 0 || changed[at - 1] !== line - 1);
}
