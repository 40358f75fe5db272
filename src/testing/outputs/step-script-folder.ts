/** Writes a script of steps into a temporary folder, and runs it with `sh`. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach } from 'vitest';
import { stepScriptFiles, type StepScript } from '../../bundle/runner/step-script.ts';
import { stepCommands, type Step } from '../../bundle/shell/step.ts';
import { verbatim, type Message } from '../../design/model/message.ts';

let folder: string;

/** Gives each test of a file an empty folder for its script. */
export function workInScriptFolder(): void {
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'quorate-setup-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));
}

export const pathInFolder = (name: string): string => path.join(folder, name);
export const logCommand = (word: string) => stepCommands(`echo ${word} >>did`);

/**
 * A stub of `./on` for one master. It runs the command locally, with `/etc` redirected to the
 * test's folder.
 */
const on = `#!/bin/sh
for last; do :; done
sh -c "$(printf %s "$last" | sed 's#/etc/#etc/#g')" | sed 's/^/master: /'
`;

type Part = Partial<Step> & { readonly confirm?: Message };

/** Writes the script of some steps. Returns a function that runs it and reports its calls. */
export function writeScriptWith(more: Partial<StepScript>, ...parts: readonly Part[]) {
  const steps = parts.map(({ confirm, ...part }, number) => ({
    number: number + 1,
    settings: { keepers: 'master' },
    confirm,
    step: {
      title: verbatim(`part ${number}`),
      run: [],
      check: [],
      undo: [logCommand('undo')],
      ...part,
    },
  }));
  const variables = { cluster: 'shop', all_masters: 'master', final_masters: 'master' };
  const files = stepScriptFiles({
    kind: 'change',
    header: 'test',
    variables,
    steps,
    procedures: {},
    language: 'en',
    ...more,
  });
  for (const each of ['runner', 'etc/kubernetes/admin.conf'])
    mkdirSync(pathInFolder(each), { recursive: true });
  for (const file of files) writeFileSync(pathInFolder(file.path), file.content);
  writeFileSync(pathInFolder('on'), on, { mode: 0o755 });
  return (args: readonly string[] = [], input = '') => {
    writeFileSync(pathInFolder('did'), '');
    const ran = spawnSync('sh', ['change.sh', ...args], { cwd: folder, encoding: 'utf8', input });
    const did = readFileSync(pathInFolder('did'), 'utf8').split('\n').filter(Boolean);
    return { status: ran.status, did, said: ran.stdout + ran.stderr };
  };
}

export const writeStepScript = (...parts: readonly Part[]) => writeScriptWith({}, ...parts);
