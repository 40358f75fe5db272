import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { verbatim } from '../../design/model/message.ts';
import { stepScript } from './step-script.ts';
import { asking, byHand, commands, say, type Step } from './step.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorate-setup-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const at = (name: string): string => path.join(folder, name);
const does = (word: string) => commands(`echo ${word} >>did`);

/** Writes the script of some steps. Returns a function that runs it and reports its calls. */
function scriptOf(...parts: readonly Partial<Step>[]) {
  const steps = parts.map((part, number) => ({
    number,
    step: { title: verbatim(`part ${number}`), run: [], check: [], undo: [does('undo')], ...part },
  }));
  writeFileSync(at('setup.sh'), stepScript('test', 'RUNBOOK.md', steps, 'en'));
  return (args: readonly string[] = [], input = '') => {
    writeFileSync(at('did'), '');
    const ran = spawnSync('sh', [at('setup.sh'), ...args], { encoding: 'utf8', input });
    const did = readFileSync(at('did'), 'utf8').split('\n').filter(Boolean);
    return { status: ran.status, did, said: ran.stdout + ran.stderr };
  };
}

it('runs the commands and checks of each step once, and no roll back', () => {
  const run = scriptOf(
    { run: [say({ en: 'Read' }), does('a')], check: [does('b')] },
    { run: [does('c')] },
  );
  expect(run()).toMatchObject({ status: 0, did: ['a', 'b', 'c'] });
  expect(run()).toMatchObject({ status: 0, did: [] });
});

it('stops at a failed check with its last lines, and goes on there', () => {
  const check = commands('echo not ready', '[ -e ready ]', 'echo b >>did');
  const run = scriptOf({ run: [does('a')], check: [check] }, { run: [does('c')] });
  const first = run();
  expect(first).toMatchObject({ status: 1, did: ['a'] });
  expect(first.said).toMatch(/not ready\nStep 0 has failed/);
  writeFileSync(at('ready'), '');
  expect(run()).toMatchObject({ status: 0, did: ['b', 'c'] });
});

it('waits for a person once, and shows user text as it is', () => {
  const name = `it's $(touch hacked)`;
  const run = scriptOf({ run: [does('a'), byHand({ en: 'Sign {name}' }, { name }), does('b')] });
  const first = run();
  expect(first).toMatchObject({ status: 3, did: ['a'] });
  expect(first.said).toContain(`Your turn: Sign ${name}`);
  const second = run();
  expect(second).toMatchObject({ status: 0, did: ['b'] });
  expect(second.said).not.toContain('Your turn');
  expect(existsSync(at('hacked'))).toBe(false);
});

it('gives its input only to commands that ask', () => {
  const run = scriptOf({
    run: [commands('cat >>did'), asking('read -r word', 'echo "got $word" >>did')],
  });
  expect(run([], 'secret\n').did).toEqual(['got secret']);
});

it('changes nothing in a dry run', () => {
  const ran = scriptOf({ run: [byHand({ en: 'Sign' }), does('a')] })(['--dry-run']);
  expect(ran).toMatchObject({ status: 0, did: [] });
  expect(ran.said).toContain('echo a >>did');
  expect(existsSync(at('logs'))).toBe(false);
});

it('repeats from a step, and never returns to the steps before it', () => {
  const run = scriptOf(
    { run: [byHand({ en: 'Sign' }), does('a')] },
    { run: [does('b'), commands('[ -e ready ]'), does('c')] },
  );
  expect(run(['--from', '1'])).toMatchObject({ status: 1, did: ['b'] });
  writeFileSync(at('ready'), '');
  expect(run()).toMatchObject({ status: 0, did: ['c'] });
  expect(run(['--from', '1']).did).toEqual(['b', 'c']);
});

it.each([['--from'], ['--from', '7'], ['--from', '.'], ['--force']])('refuses %s %s', (...args) => {
  expect(scriptOf({ run: [does('a')] })(args)).toMatchObject({ status: 2, did: [] });
});

it('does not start for a draft unless it is told that the examples are right', () => {
  const example = `Address of $(touch hacked): 192.0.2.10`;
  const step = {
    title: verbatim('part'),
    run: [does('a'), commands('false')],
    check: [],
    undo: [],
  };
  const script = stepScript('test', 'RUNBOOK.md', [{ number: 0, step }], 'en', [verbatim(example)]);
  writeFileSync(at('setup.sh'), script);
  const run = (...args: string[]) =>
    spawnSync('sh', [at('setup.sh'), ...args], { encoding: 'utf8' });
  for (const refused of [run(), run('--from', '0')]) {
    expect(refused.status).toBe(2);
    expect(refused.stderr).toContain(example);
  }
  expect(run('--dry-run').stdout).toContain('echo a');
  expect(['did', 'logs', 'hacked'].filter((name) => existsSync(at(name)))).toEqual([]);
  expect(run('--examples-are-right').stderr).toContain('sh setup.sh --examples-are-right');
  expect(readFileSync(at('did'), 'utf8')).toBe('a\n');
});
