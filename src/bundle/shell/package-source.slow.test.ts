import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { defineAptUpdate } from './package-source.ts';

it.each([
  ['Could not get lock', 2, 0, 2],
  ['Could not get lock', 999, 1, 119],
  ['Failed to fetch', 2, 1, 0],
])('waits only for the lock of apt: “%s”, %i times', (error, times, status, waits) => {
  const mocks = `n=0; sleep() { n=$((n + 1)); echo waits; }
apt() { [ $n -ge ${times} ] || { echo ${error} >&2; return 100; }; }`;
  const define = defineAptUpdate.join('\n').replaceAll('apt-get', 'apt');
  const ran = spawnSync('sh', ['-c', `${mocks}\n${define}\napt_update`], { encoding: 'utf8' });
  expect([ran.status, ran.stdout.split('waits').length - 1]).toEqual([status, waits]);
  expect(ran.stderr).toBe(status === 0 ? '' : `${error}\n`);
});
