import { Lexer } from 'yaml';

/**
 * Whether a YAML text nests deeper than `limit`. Call it before parsing, because a recursive parser
 * can crash the whole process (measured with yaml 2.9: 100,000 times `[` or `- `).
 */
export function yamlDeeperThan(text: string, limit: number): boolean {
  return blockDeeperThan(text, limit) || flowDeeperThan(text, limit);
}

/** Whether block nesting exceeds `limit`: by indentation, or by `- - -` and `? ? ?` on one line. */
function blockDeeperThan(text: string, limit: number): boolean {
  const columns: number[] = [];
  for (const line of text.split('\n')) {
    let column = line.search(/[^ ]/);
    if (column < 0) continue;
    while ((columns.at(-1) ?? -1) >= column) columns.pop();
    columns.push(column);
    while (/^[-?:][ \t]+\S/.test(line.slice(column, column + 80)) && columns.length <= limit) {
      column += line.slice(column + 1).search(/\S/) + 1;
      columns.push(column);
    }
    if (columns.length > limit) return true;
  }
  return false;
}

/**
 * Whether `[` and `{` nest deeper than `limit`. It uses the lexer, so brackets inside strings do
 * not count.
 */
function flowDeeperThan(text: string, limit: number): boolean {
  let depth = 0;
  for (const token of new Lexer().lex(text)) {
    if (token === '[' || token === '{') depth += 1;
    else if (token === ']' || token === '}') depth -= 1;
    if (depth > limit) return true;
  }
  return false;
}
