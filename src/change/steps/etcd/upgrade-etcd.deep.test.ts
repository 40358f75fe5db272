import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { externalDesign, planWithTexts } from '../../../testing/plans/planned.ts';
import { newestEtcdPatch } from '../../../design/model/releases/etcd.ts';
import type { Topology } from '../../../design/model/topology.ts';

const designWithEtcdVersion = (version: string): Topology => {
  const design = externalDesign(3);
  design.etcdClusters[0]!.version = version;
  return design;
};

it('includes the patch release that the next minor version requires', () => {
  const { titles, steps } = planWithTexts(
    designWithEtcdVersion('3.5.16'),
    designWithEtcdVersion('3.6.14'),
  );
  expect(titles.slice(1, 3)).toEqual([
    `Upgrade etcd to ${newestEtcdPatch(5)}`,
    'Upgrade etcd to 3.6.14',
  ]);
  expect(steps('upgrade-etcd')[1]?.run).toMatch(
    /etcd-1 'sh -s 3\.6\.14' <files-\d\S+etcd-install\.sh/,
  );
});

it('looks for flags that stop etcd 3.7, before it replaces a program', () => {
  const runOf = (from: string, to: string): string =>
    planWithTexts(designWithEtcdVersion(from), designWithEtcdVersion(to)).steps('upgrade-etcd')[0]
      ?.run ?? '';
  expect(runOf('3.6.11', '3.6.14')).not.toContain('--experimental');
  const run = runOf('3.6.14', '3.7.0');
  expect(run).toMatch(/etcd-1,etcd-2,etcd-3 .*ExecStart[^]*etcd-install\.sh/);
  const [, check] = /'(unit=.*)'/.exec(run) ?? [];
  const statusWith = (systemctl: string) =>
    spawnSync('sh', ['-c', `systemctl() { ${systemctl}; }; ${check}`]).status;
  const units = ['echo etcd --name=a', 'echo etcd --experimental-initial-corrupt-check', 'false'];
  expect(units.map(statusWith)).toEqual([0, 1, 1]);
});

it.each([
  ['3.6.9', 0],
  ['3.6.14', 0],
  ['3.6.15', 1],
  ['3.7.0', 1],
  ['', 1],
])('does not replace a newer member: running version “%s” gives status %i', (running, status) => {
  const { steps } = planWithTexts(designWithEtcdVersion('3.6.11'), designWithEtcdVersion('3.6.14'));
  const run = steps('upgrade-etcd')[0]?.run ?? '';
  expect(run).toMatch(/etcd-3 'running=[^]*etcd-install\.sh/);
  const [, check = ''] = /'(running=.*)'/.exec(run) ?? [];
  const answer = running === '' ? 'false' : `echo https://127.0.0.1:2379, 8e9e, ${running}, 20 kB`;
  const line = check.replace(/(?<=\$\().*endpoint status/, answer);
  const ran = spawnSync('sh', ['-c', line], { encoding: 'utf8' });
  expect(ran.status).toBe(status);
  expect(ran.stderr.includes(`etcd ${running} is running`)).toBe(status === 1 && running !== '');
});

it('does not downgrade', () => {
  const { titles, obstacles } = planWithTexts(
    designWithEtcdVersion('3.6.14'),
    designWithEtcdVersion('3.5.32'),
  );
  expect([titles, obstacles]).toEqual([[], [expect.stringContaining('etcd stays at 3.6.14')]]);
});
