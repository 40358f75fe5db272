import { spawnSync } from 'node:child_process';
import { closeSync, existsSync, openSync, readdirSync, statSync, truncateSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { commandLine } from './command-line.ts';

const { folder, quorate } = commandLine();

describe('the built program', () => {
  it('runs as a program with standard input, output and an exit status', async () => {
    const program = path.resolve(import.meta.dirname, '../../dist-cli/quorate.js');
    const input = (await quorate(['new', '--template', 'bad-two-zones-2-1'])).out;
    const args = ['check', '-', '--format', 'json'];
    const { status, stdout, stderr } = spawnSync(program, args, { encoding: 'utf8', input });
    expect({ status, out: stdout, err: stderr }).toEqual(await quorate(args, input));
    expect(status).toBe(1);
    expect(spawnSync(program, ['frobnicate'], { encoding: 'utf8' })).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining('frobnicate'),
    });
  });

  it('gives the same answer from cached code, from a damaged cache, and without one', () => {
    const program = path.resolve(import.meta.dirname, '../../dist-cli/quorate.js');
    const check = (cache: string): string =>
      spawnSync(process.execPath, [program, 'check', 'stacked-3-zones'], {
        encoding: 'utf8',
        env: { XDG_CACHE_HOME: cache },
      }).stdout;
    const first = check(folder);
    expect(first).toContain('Survives any one host or zone');
    const cached = readdirSync(path.join(folder, 'quorate'), {
      recursive: true,
      withFileTypes: true,
    })
      .filter((each) => each.isFile())
      .map(({ parentPath, name }) => path.join(parentPath, name));
    const versions = () => cached.map((file) => statSync(file).ino);
    const before = versions();
    expect(before).not.toEqual([]);
    expect(check(folder)).toBe(first);
    expect(versions()).toEqual(before);
    for (const file of cached) truncateSync(file, 100);
    expect(check(folder)).toBe(first);
    expect(check(path.join(folder, 'missing'))).toBe(first);
  });

  it.runIf(existsSync('/dev/full'))('ends with one line and status 2 if the disk is full', () => {
    const program = path.resolve(import.meta.dirname, '../../dist-cli/quorate.js');
    const full = openSync('/dev/full', 'w');
    for (const args of [['rules'], ['new', '--template', 'empty'], ['--help']]) {
      const { status, stderr } = spawnSync(program, args, {
        encoding: 'utf8',
        stdio: ['ignore', full, 'pipe'],
      });
      expect(status).toBe(2);
      expect(stderr).toMatch(/^quorate: The output cannot be written: no space .*\n$/);
    }
    closeSync(full);
  });
});
