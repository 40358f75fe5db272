import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import {
  pathInFolder,
  workInScriptFolder,
  writeScriptWith,
} from '../../testing/outputs/step-script-folder.ts';

workInScriptFolder();

/** Runs `commands` with the functions of `runner/steps.sh`. Messages are printed as their keys. */
function callRunner(commands: string): string {
  writeScriptWith({}, {});
  const script = `. runner/steps.sh; logs=.; tell() { echo "$1"; }; ${commands}`;
  return spawnSync('sh', ['-c', script], { cwd: pathInFolder('.'), encoding: 'utf8' }).stdout;
}

it('repeats a line of progress after a silent minute', () => {
  const everyTwentySeconds = 'seconds=0; clock() { seconds=$((seconds + 20)); }; echo >said';
  const said = callRunner(
    `${everyTwentySeconds}; yes 'began a /init.sh' | head -n 5 | follow loud`,
  );
  expect(said.match(/doesInit/g)).toHaveLength(2);
});

it.each([
  ['kubectl wait --for=condition=Ready --timeout=10s node/b node/c', 'b,c: doesReady'],
  ['{ kubectl drain --ignore-daemonsets --timeout=10m b; }', 'b: doesDrain'],
  ['kubectl wait --for=condition=Ready --timeout=10s node/b || kubectl get pods', 'b: doesReady'],
  ['ls /etc', ''],
])('names the nodes and the work of “%s”, or prints no line', (command, line) => {
  const said = callRunner(`echo >said; part=check; echo 'began a ${command}' | follow loud`);
  expect(said.replace(/\d+:\d+/, '').trim()).toBe(line);
});
