import type { BundleFile } from '../../bundle/exporter.ts';
import { assignment } from '../../format/shell.ts';

/**
 * The shell code blocks in one part of a chapter of the English RUNBOOK.md.
 * @param values replaces the values in lines such as `NAME=…`
 */
export function runbookShellBlocks(
  files: readonly BundleFile[],
  title: string,
  part: 'Run' | 'Verify' | 'Roll back',
  values: Readonly<Record<string, string>> = {},
): string[] {
  const page = files.find(({ path }) => path === 'RUNBOOK.md')?.content ?? '';
  const chapter = page.split(/^## /m).find((each) => each.split('\n', 1)[0]?.endsWith(title));
  const text = chapter?.split(/^### /m).find((each) => each.startsWith(`${part}\n`)) ?? '';
  return Array.from(text.matchAll(/^```sh\n(.*?)\n```/gms), ([, block = '']) =>
    block.replace(/^(\w+)=.*$/gm, (line, name: string) => {
      const value = values[name];
      return value === undefined ? line : assignment(name, value);
    }),
  );
}

/** One command that runs blocks in the same shell, until one fails. */
export function chainShellBlocks(blocks: readonly string[]): string {
  return `{ ${blocks.map((block) => `{ ${block}\n}`).join(' && ')}; }`;
}
