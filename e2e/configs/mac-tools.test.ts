/** Runs the operator's commands with the shell and the awk of macOS. `config-readme.test.ts` has its tar. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildDesignBundleInSteps } from '../../src/bundle/design-bundle.ts';
import type { BundleDownload } from '../../src/bundle/config-files/download.ts';
import type { BundleFile } from '../../src/bundle/exporter.ts';
import { checkedPlan } from '../../src/change/checked-plan.ts';
import { planBundle } from '../../src/change/output/plan-bundle.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { runToEnd } from '../../src/design/model/utils/run-to-end.ts';
import { bankDesign } from '../../src/testing/designs/bank-design.ts';
import { distributionDesign } from '../../src/testing/designs/distribution-designs.ts';
import { externalDesign, stackedDesign } from '../../src/testing/plans/planned.ts';
import { readmeSteps } from '../../src/testing/outputs/readme-steps.ts';
import {
  expectExitStatus,
  hostsWithHarmCheck,
  shopDesign,
} from '../../src/testing/hosts/simulated-cluster.ts';
import { describeWith, programPath, runProgram } from './tools.ts';

const download = (design: Topology, kind: BundleDownload): readonly BundleFile[] =>
  runToEnd(buildDesignBundleInSteps(design, 'en', { download: kind })).files;

const plan = (from: Topology, to: Topology): readonly BundleFile[] =>
  planBundle(checkedPlan(from, to), { from: 'a', to: 'b' }, 'en');

/** The blocks that the operator pastes. The README of “Config files” also has some for the hosts. */
function operatorBlocks(files: readonly BundleFile[]): string[] {
  const pages = files.filter((file) => /^(?:README|RUNBOOK|PLAN)\.md$/.test(file.path));
  return pages.flatMap(({ content }) =>
    files.some((file) => file.path === 'tools/copy.sh')
      ? readmeSteps(content).flatMap(({ hosts, block = '' }) => (hosts.length > 0 ? [] : block))
      : Array.from(content.matchAll(/^```sh\n(.*?)\n```$/gms), ([, block = '']) => block),
  );
}

/**
 * Stands in for every program. It notes its block and its arguments, and prints one word. It ignores
 * SIGPIPE, because the next recorder in a pipe reads nothing and may have ended.
 */
const recorder = `#!/bin/sh
call="$BLOCK \${0##*/}"
for word; do call="$call [$word]"; done
printf '%s\\0' "$call" >>"$HOME/calls"
trap '' PIPE
echo answer || true
`;

const shellCommands = {
  // Without history, bash reads a block as its author meant it.
  bash: () => ['/bin/bash', '--norc', '+H', '-i'],
  zsh: () => [programPath('zsh'), '-f', '+Z', '-i'],
};

/**
 * Pastes blocks into an interactive shell, in a folder with `files`. Returns the calls of programs,
 * sorted, because the parts of a pipe start in any order.
 */
async function callsIn(
  shell: keyof typeof shellCommands,
  blocks: readonly string[],
  files: readonly BundleFile[] = [],
): Promise<string[]> {
  const home = mkdtempSync(path.join(tmpdir(), 'quorate-paste-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const write = (file: string, text = ''): void => {
    mkdirSync(path.dirname(path.join(home, file)), { recursive: true });
    writeFileSync(path.join(home, file), text, { mode: 0o755 });
  };
  for (const file of files) write(file.path, file.mode === 0o755 ? recorder : '');
  write('calls');
  // zsh refuses a pattern that matches nothing, so these files stand for those that the steps create.
  write('private/node-1.yaml');
  for (const folder of new Set(files.flatMap((file) => /^hosts\/[^/]+/.exec(file.path) ?? []))) {
    for (const program of ['etcd', 'kubernetes']) write(`${folder}/etc/${program}/pki/ca.crt`);
  }
  write('not-found', recorder);
  const stdin = [
    'PATH=$HOME/none',
    // The names of this function in bash and in zsh.
    ...['handle', 'handler'].map((end) => `command_not_found_${end}() { ~/not-found "$@"; }`),
    ...blocks.map((block, number) => `export BLOCK=${number}\n${block}`),
    'export BLOCK=last\nfinished\n',
  ].join('\n');
  // A session of its own keeps the shell from taking over the terminal of the tests.
  await runProgram(programPath('setsid'), ['--wait', ...shellCommands[shell]()], {
    cwd: home,
    env: { HOME: home, ATTEMPTS: '1' },
    stdin,
  });
  const calls = readFileSync(path.join(home, 'calls'), 'utf8');
  expect(calls).toContain('last not-found [finished]');
  return calls.replaceAll(home, '~').split('\0').toSorted();
}

describeWith(['zsh', 'setsid'], 'a block that is pasted into zsh', () => {
  it.each(['ssh a # comment', 'words="a b"; ssh $words', 'ssh "a!b"', 'ssh a[0]', 'a=b; ssh $a:h'])(
    'can make other calls than in bash: %s',
    async (block) => {
      expect(await callsIn('zsh', [block])).not.toEqual(await callsIn('bash', [block]));
    },
  );

  const installers = ['k3s', 'rke2', 'k0s', 'talos'] as const;
  const designs: Record<string, () => Topology> = {
    'a bank': bankDesign,
    'stacked etcd': () => shopDesign(3, 1),
    'external etcd': () => shopDesign(3, 1, true),
    ...Object.fromEntries(
      installers.map((installer) => [installer, () => distributionDesign({ installer })]),
    ),
  };
  const folders: [string, () => readonly BundleFile[]][] = [
    ...Object.entries(designs).flatMap(([name, design]) =>
      (['installer', 'configs'] as const).map((kind): (typeof folders)[number] => [
        `${kind} for ${name}`,
        () => download(design(), kind),
      ]),
    ),
    ['a plan for more masters', () => plan(stackedDesign(1), stackedDesign(3))],
    ['a plan for external etcd', () => plan(stackedDesign(3), externalDesign(3))],
  ];

  it.each(folders)('makes the same calls as in bash: %s', async (_, build) => {
    const files = build();
    const blocks = operatorBlocks(files);
    const expected = await callsIn('bash', blocks, files);
    expect(expected.length).toBeGreaterThan(5);
    expect(await callsIn('zsh', blocks, files)).toEqual(expected);
  });
});

describeWith(['original-awk'], 'the scripts with the awk of macOS', () => {
  it('install a cluster, notice a changed design, and carry out its plan', () => {
    const [from, to] = [shopDesign(3, 1), shopDesign(3, 0)];
    const hosts = hostsWithHarmCheck(from);
    const awk = path.join(hosts.folder, '../bin/awk');
    rmSync(awk);
    symlinkSync(programPath('original-awk'), awk);
    const installed = expectExitStatus(0, hosts.setup());
    hosts.exportDesign(to);
    const refused = expectExitStatus(2, hosts.setup());
    expect(refused).toContain('would remove worker-1');
    hosts.unpack('plan', plan(from, to));
    const changed = expectExitStatus(0, hosts.run('sh plan/change.sh', { input: 'yes\n' }));
    expect(hosts.read('cluster/node.worker-1')).toBeUndefined();
    expect(installed + refused + changed).not.toContain('awk:');
  });
});
