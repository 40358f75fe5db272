import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { verbatim, type Message } from '../../design/model/message.ts';
import { retryCommand } from './remote.ts';
import { stepScript, type StepScript } from './step-script.ts';
import {
  interactiveCommands,
  byHand,
  stepCommands,
  stepText,
  ifItFails,
  stepReminder,
  commandsWithOutput,
  type Step,
} from './step.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorate-setup-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const at = (name: string): string => path.join(folder, name);
const does = (word: string) => stepCommands(`echo ${word} >>did`);

type Part = Partial<Step> & { readonly confirm?: Message };

/** Writes the script of some steps. Returns a function that runs it and reports its calls. */
function scriptWith(more: Partial<StepScript>, ...parts: readonly Part[]) {
  const steps = parts.map(({ confirm, ...part }, number) => ({
    number,
    confirm,
    step: { title: verbatim(`part ${number}`), run: [], check: [], undo: [does('undo')], ...part },
  }));
  writeFileSync(
    at('setup.sh'),
    stepScript({ header: 'test', page: 'RUNBOOK.md', steps, language: 'en', ...more }),
  );
  return (args: readonly string[] = [], input = '') => {
    writeFileSync(at('did'), '');
    const ran = spawnSync('sh', [at('setup.sh'), ...args], { encoding: 'utf8', input });
    const did = readFileSync(at('did'), 'utf8').split('\n').filter(Boolean);
    return { status: ran.status, did, said: ran.stdout + ran.stderr };
  };
}

const scriptOf = (...parts: readonly Part[]) => scriptWith({}, ...parts);

it('runs the commands and checks of each step once, and no roll back', () => {
  const run = scriptOf(
    { run: [stepText({ en: 'Read' }), does('a')], check: [does('b')] },
    { run: [does('c')] },
  );
  expect(run()).toMatchObject({ status: 0, did: ['a', 'b', 'c'] });
  expect(run()).toMatchObject({ status: 0, did: [] });
});

it('does not take the steps of an earlier export as done', () => {
  expect(scriptOf({ run: [does('a')] })()).toMatchObject({ status: 0, did: ['a'] });
  expect(scriptOf({ run: [does('b')] })()).toMatchObject({ status: 0, did: ['b'] });
});

it('lets no other user read its logs', () => {
  expect(scriptOf({ run: [does('a')] })().status).toBe(0);
  const folders = ['logs', ...readdirSync(at('logs')).map((name) => `logs/${name}`)];
  expect(folders.map((name) => (statSync(at(name)).mode & 0o777).toString(8))).toEqual([
    '700',
    '700',
  ]);
});

it('stops at a failed check with its last lines, and goes on there', () => {
  const check = stepCommands('echo not ready', '[ -e ready ]', 'echo b >>did');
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
  expect(first.said).toContain(`Your turn:\n    Sign ${name}`);
  const second = run();
  expect(second).toMatchObject({ status: 0, did: ['b'] });
  expect(second.said).not.toContain('Your turn');
  expect(existsSync(at('hacked'))).toBe(false);
});

it('gives its input only to commands that ask', () => {
  const run = scriptOf({
    run: [stepCommands('cat >>did'), interactiveCommands('read -r word', 'echo "got $word" >>did')],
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
    { run: [does('b'), stepCommands('[ -e ready ]'), does('c')] },
  );
  expect(run(['--from', '1'])).toMatchObject({ status: 1, did: ['b'] });
  writeFileSync(at('ready'), '');
  expect(run()).toMatchObject({ status: 0, did: ['c'] });
  expect(run(['--from', '1']).did).toEqual(['b', 'c']);
});

it.each([
  ['--from'],
  ['--from', '7'],
  ['--from', '.'],
  ['--force'],
  ['--to', '1'],
  ['--check', '0', '--from', '0'],
])('refuses %s %s', (...args) => {
  expect(scriptOf({ run: [does('a')] })(args)).toMatchObject({ status: 2, did: [] });
});

it('does not start for a draft unless it is told that the examples are right', () => {
  const example = `Address of $(touch hacked): 192.0.2.10`;
  const run = scriptWith(
    { examples: [verbatim(example)] },
    { run: [does('a'), stepCommands('false')] },
  );
  for (const refused of [run(), run(['--from', '0'])]) {
    expect(refused).toMatchObject({ status: 2, did: [] });
    expect(refused.said).toContain(example);
  }
  expect(run(['--dry-run']).said).toContain('echo a');
  expect(['logs', 'hacked'].filter((name) => existsSync(at(name)))).toEqual([]);
  const ran = run(['--examples-are-right']);
  expect(ran.said).toContain('sh setup.sh --examples-are-right');
  expect(ran.did).toEqual(['a']);
});

it('does not start for a design with errors', () => {
  const run = scriptWith({ errors: [verbatim('No quorum')] }, { run: [does('a')] });
  const refused = run(['--examples-are-right']);
  expect(refused).toMatchObject({ status: 2, did: [] });
  expect(refused.said).toContain('The design has errors:\n  - No quorum');
});

it('waits until a person has done it, and not at all if it is done already', () => {
  const signed = stepCommands('echo no signature', '[ -e signed ]');
  const run = scriptOf({ run: [byHand({ en: 'Sign' }, {}, signed)] }, { run: [does('a')] });
  expect(run().status).toBe(3);
  const second = run();
  expect(second).toMatchObject({ status: 3, did: [] });
  expect(second.said).toMatch(/no signature\n.*sh setup\.sh --from 1\n/);
  writeFileSync(at('signed'), '');
  expect(run()).toMatchObject({ status: 0, did: ['a'] });
  expect(run(['--from', '0'])).toMatchObject({ status: 0, did: ['a'] });
});

it('asks before a step, and goes on only at “yes”', () => {
  const confirm = verbatim('The API stops.');
  const run = scriptOf({ confirm, run: [does('a')] }, { confirm, run: [does('b')] });
  for (const answer of ['', 'y\n']) expect(run([], answer)).toMatchObject({ status: 3, did: [] });
  const ran = run([], 'yes\nno\n');
  expect(ran).toMatchObject({ status: 3, did: ['a'] });
  expect(ran.said).toContain('The API stops.');
  expect(run([], 'yes\n')).toMatchObject({ status: 0, did: ['b'] });
});

it('asks again before it goes on with a step that has failed', () => {
  const confirm = verbatim('The API stops.');
  const run = scriptOf({ confirm, run: [stepCommands('[ -e ready ]'), does('a')] });
  expect(run([], 'yes\n').status).toBe(1);
  writeFileSync(at('ready'), '');
  expect(run()).toMatchObject({ status: 3, did: [] });
  expect(run([], 'yes\n')).toMatchObject({ status: 0, did: ['a'] });
  expect(run()).toMatchObject({ status: 0, did: [] });
});

it('does not say “Done” from its notes alone if a check shows the result', () => {
  const run = scriptOf({
    run: [stepCommands('touch ready')],
    check: [commandsWithOutput('ls ready')],
  });
  expect(run().status).toBe(0);
  rmSync(at('ready'));
  expect(run().status).toBe(1);
});

it('stops after a step, and runs a single check once', () => {
  const check = stepCommands(retryCommand('[ -e ready ]'), 'echo checked >>did');
  const run = scriptOf(
    { run: [stepCommands('touch ready')], check: [check] },
    { run: [does('b')] },
  );
  expect(run(['--check', '0'])).toMatchObject({ status: 1, did: [] });
  expect(run(['--to', '0'])).toMatchObject({ status: 0, did: ['checked'] });
  expect(run(['--check', '0'])).toMatchObject({ status: 0, did: ['checked'] });
  expect(run()).toMatchObject({ status: 0, did: ['b'] });
});

it('gives advice at a failure, and shows results and reminders at the end', () => {
  const texts = [ifItFails({ en: 'Look at the disk.' }), stepReminder({ en: 'Store the key.' })];
  const run = scriptOf({
    run: [...texts, stepCommands('[ -e ready ]'), commandsWithOutput('echo 3 nodes')],
  });
  expect(run().said).toMatch(/has failed\.\nLook at the disk\.\n(?!.*Store)/s);
  writeFileSync(at('ready'), '');
  expect(run().said).toMatch(/^Step 0: part 0\n3 nodes\nDone, after .*\n {2}- Store the key\.\n$/s);
});

it('does not run twice at the same time', () => {
  const run = scriptOf({ run: [commandsWithOutput('{ sh setup.sh; echo "status $?"; }')] });
  expect(run().said).toMatch(/Another setup\.sh is running .*\nstatus 2\n/);
});

it('speaks the language of the bundle', () => {
  const { said } = scriptWith({ language: 'zh' }, { run: [stepCommands('false')] })();
  expect(said).toMatch(/^步骤 0：part 0\n步骤 0 失败/);
});
