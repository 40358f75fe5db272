import { groupBy } from '../model/utils/group-by.ts';
import { plainWord } from './words.ts';

/** Whether the `values` that masters have in a column split them into groups of three or more. */
export function splitsIntoClusters(values: readonly string[]): boolean {
  return [...groupBy(values, plainWord).values()].filter(({ length }) => length > 2).length > 1;
}
