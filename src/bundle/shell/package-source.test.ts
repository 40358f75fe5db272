import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { switchPackageRepository } from './package-source.ts';

it.each([
  ['Could not get lock', 2, 0, 2],
  ['Could not get lock', 999, 1, 120],
  ['Failed to fetch', 2, 1, 0],
])('waits only for the lock of apt: “%s”, %i times', (error, times, status, waits) => {
  const mocks = `n=0; sed() { :; }; sleep() { n=$((n + 1)); echo waits; }
apt() { [ $n -ge ${times} ] || { echo ${error} >&2; return 100; }; }`;
  const [, withApt = ''] = /; else (.*); fi$/.exec(switchPackageRepository(undefined)) ?? [];
  const ran = spawnSync('sh', ['-c', `${mocks}\n${withApt.replaceAll('apt-get', 'apt')}`], {
    encoding: 'utf8',
  });
  expect([ran.status, ran.stdout.split('waits').length - 1]).toEqual([status, waits]);
  expect(ran.stdout).toContain(error);
});
