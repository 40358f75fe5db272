import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { verbatim } from '../../design/model/message.ts';
import { retryCommand } from '../shell/remote.ts';
import { runnerParts, runnerScriptLines } from './runner-files.ts';
import { runnerTexts } from './texts.ts';
import {
  interactiveCommands,
  byHand,
  stepCommands,
  stepText,
  failureHint,
  stepReminder,
  commandsWithOutput,
} from '../shell/step.ts';
import {
  logCommand,
  pathInFolder,
  workInScriptFolder,
  writeScriptWith,
  writeStepScript,
} from '../../testing/outputs/step-script-folder.ts';

workInScriptFolder();

it('runs the commands and checks of each step once, and no roll back', () => {
  const run = writeStepScript(
    { run: [stepText({ en: 'Read' }), logCommand('a')], check: [logCommand('b')] },
    { run: [logCommand('c')] },
  );
  expect(run()).toMatchObject({ status: 0, did: ['a', 'b', 'c'] });
  expect(run()).toMatchObject({ status: 0, did: [] });
});

it('does not take the steps of an earlier export as done', () => {
  expect(writeStepScript({ run: [logCommand('a')] })()).toMatchObject({ status: 0, did: ['a'] });
  expect(writeStepScript({ run: [logCommand('b')] })()).toMatchObject({ status: 0, did: ['b'] });
});

it('lets no other user read its logs', () => {
  expect(writeStepScript({ run: [logCommand('a')] })().status).toBe(0);
  const folders = ['private', 'private/logs'];
  expect(folders.map((name) => (statSync(pathInFolder(name)).mode & 0o777).toString(8))).toEqual([
    '700',
    '700',
  ]);
});

it('stops at a failed check with its last lines, and goes on there', () => {
  const check = stepCommands('echo not ready', '[ -e ready ]', 'echo b >>did');
  const run = writeStepScript(
    { run: [logCommand('a')], check: [check] },
    { run: [logCommand('c')] },
  );
  const first = run();
  expect(first).toMatchObject({ status: 1, did: ['a'] });
  expect(first.said).toMatch(/not ready\nStep 1 has failed/);
  writeFileSync(pathInFolder('ready'), '');
  expect(run()).toMatchObject({ status: 0, did: ['b', 'c'] });
});

it('waits for a person once, and shows user text as it is', () => {
  const name = `it's $(touch hacked)`;
  const run = writeStepScript({
    run: [logCommand('a'), byHand({ en: 'Sign {name}' }, { name }), logCommand('b')],
  });
  const first = run();
  expect(first).toMatchObject({ status: 3, did: ['a'] });
  expect(first.said).toContain(`Your turn:\n    Sign ${name}`);
  const second = run();
  expect(second).toMatchObject({ status: 0, did: ['b'] });
  expect(second.said).not.toContain('Your turn');
  expect(existsSync(pathInFolder('hacked'))).toBe(false);
});

it('gives its input only to commands that ask', () => {
  const run = writeStepScript({
    run: [stepCommands('cat >>did'), interactiveCommands('read -r word', 'echo "got $word" >>did')],
  });
  expect(run([], 'secret\n').did).toEqual(['got secret']);
});

it('changes nothing in a dry run', () => {
  const ran = writeStepScript({ run: [byHand({ en: 'Sign' }), logCommand('a')] })(['--dry-run']);
  expect(ran).toMatchObject({ status: 0, did: [] });
  expect(ran.said).toContain('echo a >>did');
  expect(existsSync(pathInFolder('private'))).toBe(false);
});

it('repeats from a step, and never returns to the steps before it', () => {
  const run = writeStepScript(
    { run: [byHand({ en: 'Sign' }), logCommand('a')] },
    { run: [logCommand('b'), stepCommands('[ -e ready ]'), logCommand('c')] },
  );
  expect(run(['--from', '2'])).toMatchObject({ status: 1, did: ['b'] });
  writeFileSync(pathInFolder('ready'), '');
  expect(run()).toMatchObject({ status: 0, did: ['c'] });
  expect(run(['--from', '2']).did).toEqual(['b', 'c']);
});

it.each([
  ['--from', '--from needs a step'],
  ['--from 7', '--from needs a step'],
  ['--from .', '--from needs a step'],
  ['--to 3', '--to needs a step'],
  ['--from 2 --to 1', 'Step 2 comes after step 1'],
  ['--force', 'does not recognise the option --force'],
  ['--reset', 'does not recognise the option --reset'],
  ['--undo 1 --dry-run', '--undo cannot be combined'],
  ['--undo 1 --check 1', '--undo cannot be combined'],
  ['--check 1 --from 1', '--check cannot be combined'],
])('refuses %s, and says why', (args, reason) => {
  const refused = writeStepScript(
    { run: [logCommand('a')] },
    { run: [logCommand('b')] },
  )(args.split(' '));
  expect(refused).toMatchObject({ status: 2, did: [] });
  expect(refused.said).toContain(reason);
});

it('does not start for a draft unless it is told that the examples are right', () => {
  const example = `Address of $(touch hacked): 192.0.2.10`;
  const run = writeScriptWith(
    { examples: [verbatim(example)] },
    { run: [logCommand('a'), stepCommands('false')] },
  );
  for (const refused of [run(), run(['--from', '1'])]) {
    expect(refused).toMatchObject({ status: 2, did: [] });
    expect(refused.said).toContain(example);
  }
  expect(run(['--dry-run']).said).toContain('echo a');
  expect(['private', 'hacked'].filter((name) => existsSync(pathInFolder(name)))).toEqual([]);
  const ran = run(['--examples-are-right']);
  expect(ran.said).toContain('sh change.sh --examples-are-right');
  expect(ran.did).toEqual(['a']);
});

it('does not start for a design with errors', () => {
  const run = writeScriptWith({ errors: [verbatim('No quorum')] }, { run: [logCommand('a')] });
  const refused = run(['--examples-are-right']);
  expect(refused).toMatchObject({ status: 2, did: [] });
  expect(refused.said).toContain('The design has errors:\n  - No quorum');
});

it('waits until a person has done it, and not at all if it is done already', () => {
  const signed = stepCommands('echo no signature', '[ -e signed ]');
  const run = writeStepScript(
    { run: [byHand({ en: 'Sign' }, {}, signed)] },
    { run: [logCommand('a')] },
  );
  expect(run().status).toBe(3);
  const second = run();
  expect(second).toMatchObject({ status: 3, did: [] });
  expect(second.said).toMatch(/no signature\n.*sh change\.sh --from 2\n/);
  writeFileSync(pathInFolder('signed'), '');
  expect(run()).toMatchObject({ status: 0, did: ['a'] });
  expect(run(['--from', '1'])).toMatchObject({ status: 0, did: ['a'] });
});

it('asks before a step, and goes on only at “yes”', () => {
  const confirm = verbatim('The API goes down.');
  const run = writeStepScript(
    { confirm, run: [logCommand('a')] },
    { confirm, run: [logCommand('b')] },
  );
  for (const answer of ['', 'y\n']) expect(run([], answer)).toMatchObject({ status: 3, did: [] });
  const ran = run([], 'yes\nno\n');
  expect(ran).toMatchObject({ status: 3, did: ['a'] });
  expect(ran.said).toContain('The API goes down.');
  expect(run([], 'yes\n')).toMatchObject({ status: 0, did: ['b'] });
});

it('asks again before it goes on with a step that has failed', () => {
  const confirm = verbatim('The API goes down.');
  const run = writeStepScript({ confirm, run: [stepCommands('[ -e ready ]'), logCommand('a')] });
  expect(run([], 'yes\n').status).toBe(1);
  writeFileSync(pathInFolder('ready'), '');
  expect(run()).toMatchObject({ status: 3, did: [] });
  expect(run([], 'yes\n')).toMatchObject({ status: 0, did: ['a'] });
  expect(run()).toMatchObject({ status: 0, did: [] });
});

it('does not say “Done” if the check of its last finished step fails', () => {
  const run = writeStepScript({
    run: [stepCommands('touch ready')],
    check: [stepCommands('ls ready')],
  });
  expect(run().status).toBe(0);
  rmSync(pathInFolder('ready'));
  expect(run().status).toBe(1);
});

it('stops after a step, and runs a single check once', () => {
  const check = stepCommands(retryCommand('[ -e ready ]'), 'echo checked >>did');
  const run = writeStepScript(
    { run: [stepCommands('touch ready')], check: [check] },
    { run: [logCommand('b')] },
  );
  expect(run(['--check', '1'])).toMatchObject({ status: 1, did: [] });
  expect(run(['--to', '1'])).toMatchObject({ status: 0, did: ['checked'] });
  expect(run(['--check', '1'])).toMatchObject({ status: 0, did: ['checked'] });
  expect(run()).toMatchObject({ status: 0, did: ['checked', 'b'] });
});

it('gives advice at a failure, and shows results and reminders at the end', () => {
  const texts = [failureHint({ en: 'Look at the disk.' }), stepReminder({ en: 'Store the key.' })];
  const run = writeStepScript({
    run: [...texts, stepCommands('[ -e ready ]'), commandsWithOutput('echo 3 nodes')],
  });
  expect(run().said).toMatch(/has failed\.\nLook at the disk\.\n(?!.*Store)/s);
  writeFileSync(pathInFolder('ready'), '');
  expect(run().said).toMatch(/^Step 1: part 0\n3 nodes\nDone in .*\n {2}- Store the key\.\n$/s);
});

it('does not run twice at the same time', () => {
  const run = writeStepScript({ run: [commandsWithOutput('{ sh change.sh; echo "status $?"; }')] });
  expect(run().said).toMatch(/Another change\.sh is already running .*\nstatus 2\n/);
});

it('speaks the language of the bundle', () => {
  const { said } = writeScriptWith({ language: 'zh' }, { run: [stepCommands('false')] })();
  expect(said).toMatch(/^步骤 1：part 0\n步骤 1 失败/);
});

it('says how to go on after Ctrl+C', () => {
  const interrupt = stepCommands('{ [ -e ready ] || kill -INT "$(cat private/running)"; }');
  const run = writeStepScript({ run: [logCommand('a'), interrupt, logCommand('b')] });
  const first = run();
  expect(first).toMatchObject({ status: 1, did: ['a'] });
  expect(first.said).toContain('interrupted. To resume, run: sh change.sh');
  writeFileSync(pathInFolder('ready'), '');
  expect(run()).toMatchObject({ status: 0, did: ['b'] });
});

it('rolls back only its last step, after the name, and stops at each task for a person', () => {
  const undo = [stepText({ en: 'Put the file back.' }), stepCommands('rm ready')];
  const run = writeStepScript(
    {},
    {
      run: [stepCommands('touch ready'), logCommand('a')],
      check: [stepCommands('ls ready')],
      undo,
    },
  );
  expect(run().status).toBe(0);
  expect(run(['--undo', '1'], 'shop\n')).toMatchObject({ status: 2, did: [] });
  for (const input of ['yes\nyes\n', 'shop\n']) expect(run(['--undo', '2'], input).status).toBe(3);
  expect(existsSync(pathInFolder('ready'))).toBe(true);
  expect(run(['--undo', '2'], 'shop\nyes\n').status).toBe(0);
  expect(run()).toMatchObject({ status: 0, did: ['a'] });
});

it('does not go on after another plan, or without a master', () => {
  const first = () => writeStepScript({}, { run: [logCommand('a')] }, { run: [logCommand('b')] });
  expect(first()(['--to', '2']).did).toEqual(['a']);
  const second = writeStepScript({}, { run: [logCommand('c')] });
  expect(second()).toMatchObject({ status: 3, did: [] });
  expect(second([], 'shop\n').did).toEqual(['c']);
  const run = first();
  expect(run()).toMatchObject({ status: 2, did: [] });
  rmSync(pathInFolder('etc'), { recursive: true });
  expect(run()).toMatchObject({ status: 1, did: [] });
});

it('defines each function once, and tells those with the same name apart', () => {
  const block = (word: string) =>
    stepCommands(`put_word() { echo ${word} >>did; }`, 'is_put() { put_word; } && retry is_put');
  expect(writeStepScript({ run: ['a', 'b', 'a'].map(block) })().did).toEqual(['a', 'b', 'a']);
  const defined = readFileSync(pathInFolder('change.sh'), 'utf8').match(/^\w+\(\)/gm) ?? [];
  expect(defined).toEqual([...new Set(defined)]);
});

it.each(['setup', 'change'] as const)('has exactly the texts that %s.sh says', (kind) => {
  const code = runnerParts[kind].flatMap(runnerScriptLines).filter((line) => !/^ *#/.test(line));
  const calls = code
    .join('\n')
    .matchAll(/\b(?:tell |wrong_usage |stop \d |doing=|usage=)([a-z][a-zA-Z ]*)/g);
  const said = new Set(Array.from(calls, ([, names = '']) => names.trim().split(' ')).flat());
  expect(new Set([...Object.keys(runnerTexts[kind]), 'actions'])).toEqual(said);
});

it('never advises a command that goes further than --to', () => {
  const run = writeScriptWith(
    { examples: [verbatim('An address')] },
    { run: [byHand({ en: 'Sign' }), stepCommands('{ [ -e ready ] || ! touch ready; }')] },
    { run: [logCommand('b')] },
  );
  let words = ['--to', '1'];
  for (const status of [2, 3, 1, 0]) {
    const ran = run(words);
    expect(ran).toMatchObject({ status, did: [] });
    words = /(?:with|run): sh change\.sh (.*)/.exec(ran.said)?.[1]?.split(' ') ?? [];
  }
  expect(run(words).did).toEqual(['b']);
});

it.each(['--help', '-h'])('names its steps at %s', (option) => {
  const { status, said } = writeStepScript({}, {})([option]);
  expect(status).toBe(0);
  expect(said).toContain('Step 1: part 0\nStep 2: part 1\n');
});

it('says once where to look while a check keeps failing', () => {
  const attempts = (count: number) =>
    writeStepScript({
      check: [stepCommands(`for n in $(seq ${count}); do echo ended master >&4; done`)],
    });
  expect(attempts(2)().said).not.toContain('Still waiting');
  expect(attempts(20)().said.match(/Still waiting.*logs\/1-check-1\.log/g)).toHaveLength(1);
});

it('does not begin while a host that is said to be lost still runs', () => {
  const declarations = ['lost_hosts=master', 'PATH=$PWD:$PATH'];
  const run = writeScriptWith({ declarations }, { run: [logCommand('a')] });
  const unitsAnswer = (status: number): void =>
    writeFileSync(pathInFolder('systemctl'), `#!/bin/sh\nexit ${status}\n`, { mode: 0o755 });
  unitsAnswer(0);
  expect(run()).toMatchObject({ status: 1, did: [] });
  unitsAnswer(3);
  expect(run()).toMatchObject({ status: 0, did: ['a'] });
});
