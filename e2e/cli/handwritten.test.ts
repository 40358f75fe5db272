import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { commandLine } from './command-line.ts';

const { folder, quorate } = commandLine();
const read = (file: string): string => readFileSync(path.join(folder, file), 'utf8');

/** Writes a template with a comment at its top, after `change`. Returns the text. */
async function handwritten(file: string, change = (text: string) => text): Promise<string> {
  await quorate(['edit', file, '--start', 'stacked-3-zones']);
  const text = `# Ours.\n${change(read(file))}`;
  writeFileSync(path.join(folder, file), text);
  return text;
}

it('keeps the file if an edit would lose a comment, but writes a copy as JSON', async () => {
  const text = await handwritten('a.yaml', (plain) =>
    plain.replace(/members: \[[^,]*,/, '$& # active\n     '),
  );
  const line = text.slice(0, text.indexOf('# active')).split('\n').length;
  const remove = ['edit', 'a.yaml', '--remove', 'lb-2'];
  const { status, out, err } = await quorate(remove);
  expect([status, out]).toEqual([2, '']);
  expect(err).toContain(`a.yaml, line ${line}: this comment`);
  expect((await quorate([...remove, '-o', 'a.json'])).status).toBe(0);
  expect(read('a.json')).not.toContain('"lb-2"');
  expect(read('a.yaml')).toBe(text);
});
