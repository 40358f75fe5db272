import { expect, it } from 'vitest';
import { parseFlowchart } from './flowchart-parser.ts';

const flowchartOfLines = (line: (n: number) => string, count: number): string =>
  `flowchart LR\n${Array.from({ length: count }, (_, n) => line(n)).join('\n')}`;

// Without the parser's size limits, these inputs would block the program for minutes.
it.each([
  [
    'nested subgraphs',
    `${flowchartOfLines((n) => `subgraph s${n}`, 300)}\na\n${'end\n'.repeat(300)}`,
    false,
  ],
  ['edges', flowchartOfLines((n) => `a${n} --> b${n % 7}`, 1_900), true],
  ['shapes', flowchartOfLines((n) => `a${n}`, 5_900), false],
  ['too many shapes', flowchartOfLines((n) => `a${n}`, 20_000), false],
  ['the same shape', flowchartOfLines(() => `a${' & a'.repeat(300)}`, 20), true],
  ['joined shapes', `flowchart LR\n${'a & '.repeat(40_000)}a --> b`, false],
  ['a chain', `flowchart LR\na${' --> a'.repeat(30_000)}`, false],
  ['an open bracket', `flowchart LR\n a["${'('.repeat(190_000)}"]`, false],
])('reads or refuses the largest texts: %s', async (_, text, accepted) => {
  expect((await parseFlowchart(text)).ok).toBe(accepted);
});
