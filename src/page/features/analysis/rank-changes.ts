import type { NextChange } from '../../../verdict/advice/next-changes.ts';
import { goalChangeId } from '../../../verdict/goal/goal.ts';

export const changeOrders = ['minutes', 'hosts'] as const;
export type ChangeOrder = (typeof changeOrders)[number];

/**
 * Sorts changes by the minutes they save, or by the number of hosts they need. The one that reaches
 * the goal comes first.
 */
export function rankChanges(
  changes: readonly NextChange[],
  order: ChangeOrder,
): readonly NextChange[] {
  const bySaving = (a: NextChange, b: NextChange): number => b.minutesSaved - a.minutesSaved;
  const byCost = (a: NextChange, b: NextChange): number => a.hosts - b.hosts;
  const isOther = ({ id }: NextChange): number => Number(id !== goalChangeId);
  return changes.toSorted(
    (a, b) =>
      isOther(a) - isOther(b) ||
      (order === 'minutes' ? bySaving(a, b) || byCost(a, b) : byCost(a, b) || bySaving(a, b)),
  );
}
