import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { describeWith, programPath, runProgram } from './tools.ts';

describeWith(['shellcheck'], 'the scripts of the lab for whole clusters', () => {
  it('please shellcheck', async () => {
    const folder = path.resolve(import.meta.dirname, '../lab/whole');
    const scripts = readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => path.join(entry.parentPath, entry.name))
      .filter((file) => readFileSync(file, 'utf8').startsWith('#!'));
    expect(scripts).toContain(path.join(folder, 'host.sh'));
    expect(await runProgram(programPath('shellcheck'), scripts)).toMatchObject({
      stdout: '',
      status: 0,
    });
  });
});
