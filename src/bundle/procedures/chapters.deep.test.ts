import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { chainShellBlocks, runbookShellBlocks } from '../../testing/outputs/chapter-blocks.ts';
import { stackedDesign } from '../../testing/plans/planned.ts';
import { buildBundle } from '../bundle.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'chapters-'));
afterAll(() => rmSync(folder, { recursive: true }));

// A stub of `./on` that logs each call. Hosts in `DOWN` do not respond until their ssh key is
// forgotten.
writeFileSync(
  path.join(folder, 'on'),
  `#!/bin/sh
while [ "\${1#--}" != "$1" ]; do shift; done
echo "$*" >>calls
case "$*" in *--forget) : >"new-$1.$RUN"; exit ;; esac
case " $DOWN " in *" $1 "*) [ -e "new-$1.$RUN" ] || exit 255 ;; esac
case "$*" in
    *proposals_applied*) echo "\${1#*-}00" ;;
    *'cat /var/lib/etcd/quorate.db') echo snapshot ;;
    *2381/health*) exit "$UNHEALTHY" ;;
    *'member list'*) for n in 1 2 3; do echo "id$n, started, master-$n, https://10.0.0.2$n:2380, x, false"; done ;;
esac
`,
  { mode: 0o755 },
);

let runs = 0;

/** Runs a chapter's “Run” blocks in one shell, as an operator would, until one fails. */
function runChapter(
  design: Topology,
  title: string,
  values: Readonly<Record<string, string>>,
  { down = values['lost'] ?? '', unhealthy = 1 } = {},
): { readonly isDone: boolean; readonly calls: string[]; readonly said: string } {
  const { files } = buildBundle(design, { language: 'en' });
  const script = chainShellBlocks(runbookShellBlocks(files, title, 'Run', values));
  writeFileSync(path.join(folder, 'calls'), '');
  const env = {
    ...process.env,
    DOWN: down,
    UNHEALTHY: `${unhealthy}`,
    RUN: `${(runs += 1)}`,
    ATTEMPTS: '1',
  };
  const { status, stderr } = spawnSync('sh', ['-c', script.replaceAll(/<tools\/\S+/g, '')], {
    cwd: folder,
    env,
    encoding: 'utf8',
  });
  const calls = readFileSync(path.join(folder, 'calls'), 'utf8').trimEnd().split('\n');
  return { isDone: status === 0, calls, said: stderr };
}

it.each([
  ['master-1', 'master-3', 'id1'],
  ['master-3', 'master-1', 'id3'],
])('replaces %s through %s', (lost, through, id) => {
  const { isDone, calls } = runChapter(stackedDesign(3), 'Replace a master', { lost, through });
  expect(isDone).toBe(true);
  expect(calls).toContainEqual(expect.stringMatching(`^${through} words=member remove ${id} `));
  expect(calls).toContainEqual(expect.stringMatching(`^${through} lost=${lost} .*delete node`));
  expect(calls).toContain(`${lost} --send hosts/${lost}`);
  expect(calls.filter((call) => call.startsWith('master-2'))).toEqual([]);
});

it.each([
  ['still runs', { lost: 'master-1', through: 'master-2' }],
  ['none of the hosts', { lost: 'master-9', through: 'master-2' }],
])('removes nothing if the lost host is wrong: %s', (reason, values) => {
  const { isDone, calls, said } = runChapter(stackedDesign(3), 'Replace a master', values, {
    down: '',
  });
  expect([isDone, said]).toEqual([false, expect.stringContaining(reason)]);
  expect(calls.join()).not.toMatch(/remove|delete/);
});

const quorum = 'etcd has lost quorum';
const lost = 'master-1 master-2 master-4';

it('restores the quorum on the remaining masters, and asks no lost one', () => {
  const { isDone, calls } = runChapter(stackedDesign(5), quorum, { lost, through: 'master-5' });
  expect(isDone).toBe(true);
  expect(new Set(calls.map((call) => call.split(' ')[0]))).toEqual(
    new Set(['master-3', 'master-5']),
  );
  expect(calls.filter((call) => /left=master-3 master-5 .*etcd-restore/.test(call))).toHaveLength(
    4,
  );
});

it('deletes the nodes of the hosts that were named as lost, after the restore', () => {
  const { calls } = runChapter(stackedDesign(5), quorum, { lost, through: 'master-5' });
  expect(calls.at(-1)).toMatch(
    new RegExp(`^master-5 lost=${lost} .* delete node --ignore-not-found \\$lost$`),
  );
});

it('restores nothing from older data, or while etcd works', () => {
  for (const { isDone, calls } of [
    runChapter(stackedDesign(5), quorum, { lost, through: 'master-3' }),
    runChapter(stackedDesign(5), quorum, { lost, through: 'master-5' }, { unhealthy: 0 }),
  ]) {
    expect([isDone, calls.join()]).toEqual([false, expect.not.stringContaining('restore')]);
  }
});

it('upgrades by one minor version at most', () => {
  const design = stackedDesign(3);
  design.cluster.kubernetesVersion = '1.33.4';
  const { isDone, calls } = runChapter(design, 'Upgrade', { version: '1.34.3' });
  expect(isDone).toBe(true);
  expect(calls).toContainEqual(
    expect.stringMatching(/^master-3 version=1\.34\.3 .*sh -s install /),
  );
  expect(calls.join('\n')).toMatch(
    /entry=private\/before-kubernetes-1\.34\.3-\d.*\n.*upgrade apply/,
  );
  expect(runChapter(design, 'Upgrade', { version: '1.35.0' })).toMatchObject({
    isDone: false,
    calls: [''],
  });
});
