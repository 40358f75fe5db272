import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '..');

/** Runs `file` in a Node that reports another version. */
function runAs(version: string, file: string, ...args: string[]) {
  const code = `
    Object.defineProperty(process.versions, 'node', { value: '${version}' });
    require('${file}');`;
  const { status, stdout, stderr } = spawnSync(process.execPath, ['-e', code, '--', ...args], {
    cwd: root,
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

describe('the scripts of npm', () => {
  const check = './tools/check-node.cjs';

  it.each(['start', 'test', 'test:deep'])('check Node before they load `%s`', (name) => {
    const { scripts } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as {
      scripts: Record<string, string>;
    };
    expect(scripts[name]).toContain(`node -r ${check} `);
  });

  it.each(['18.20.8', '25.9.0'])('refuse Node %s with one sentence', (version) => {
    expect(runAs(version, check)).toEqual({
      status: 1,
      stdout: '',
      stderr: `Node.js ${version} is too old for Quorate: install Node.js 26 or later, and run "npm ci" again.\n`,
    });
  });

  it('accept Node 26.0', () => {
    const accepted = runAs('26.0.0', check);
    expect(accepted).toEqual({ status: 0, stdout: '', stderr: '' });
  });
});

describe('the command line', () => {
  const start = './tools/build/start-cli.cjs';
  const english = 'quorate: Node.js 24.11.0 is too old: install Node.js 26 or later.\n';
  const chinese = 'quorate: Node.js 24.11.0 版本过低，请安装 Node.js 26 或更高版本。\n';

  it.each([
    [['check'], english],
    [['check', '--language', 'en', 'zh'], english],
    [['check', '--language', 'zh'], chinese],
    [['--language=zh', 'check'], chinese],
  ])('refuses Node 24 with one sentence and status 2: %j', (args, stderr) => {
    expect(runAs('24.11.0', start, ...args)).toEqual({ status: 2, stdout: '', stderr });
  });

  it('goes on to load the program in Node 26.0', () => {
    expect(runAs('26.0.0', start).stderr).toContain("Cannot find module './MAIN_FILE'");
  });
});
