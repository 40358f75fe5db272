import { groupBy } from '../model/utils/group-by.ts';

const linesOf = (text: string): string[] => text.split(/\r?\n/);
const withoutStyle = (line: string): string => line.replaceAll(/[\s"']/g, '');

/**
 * Gives each line of `edited` that the edit has not changed its spelling in `source`, because the
 * printer of YAML drops the spaces that align columns and comments, and adds quotes.
 * @param reprinted `source` as that printer writes it without an edit
 */
export function restoreUnchangedLines(source: string, reprinted: string, edited: string): string {
  const written = groupBy(linesOf(source), withoutStyle);
  const spellings = new Map<string, string>();
  for (const [key, printed] of groupBy(linesOf(reprinted), withoutStyle)) {
    const own = written.get(key);
    if (own?.length !== printed.length) continue;
    for (const [at, line] of printed.entries()) spellings.set(line, own[at] ?? line);
  }
  return linesOf(edited)
    .map((line) => spellings.get(line) ?? line)
    .join('\n');
}
