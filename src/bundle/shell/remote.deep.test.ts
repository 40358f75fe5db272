import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import {
  withAddressesByName,
  externalDesign,
  planWithTexts,
  stackedDesign,
} from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';
import type { Topology } from '../../design/model/topology.ts';
import { chainCommands, retryCommand, saveOutputAs, withRetryDefinition } from './remote.ts';

const runbookOf = (design: Topology): string =>
  buildBundle(design, { language: 'en' }).files.find((file) => file.path === 'RUNBOOK.md')
    ?.content ?? '';

/** Blocks of commands in the runbook of a design and in plans that change it. */
function commandBlocks(): string[] {
  const runbook = runbookOf(
    withAddressesByName(topology().stacked(3).workers(1).loadBalancers(2).build()),
  );
  const upgraded = stackedDesign(3);
  upgraded.cluster.kubernetesVersion = '1.35.1';
  upgraded.cluster.endpoint = 'new.example';
  const plans = [
    planWithTexts(stackedDesign(3), stackedDesign(5)),
    planWithTexts(stackedDesign(5), externalDesign(3)),
    planWithTexts(stackedDesign(3), upgraded),
  ];
  return [
    ...Array.from(runbook.matchAll(/^```sh\n(.*?)^```/gms), ([, block = '']) => block),
    ...plans.flatMap(({ plan }) =>
      plan.steps.flatMap(({ run, check }) =>
        [...run, ...check].flatMap((item) =>
          'commands' in item ? [item.commands.join('\n')] : [],
        ),
      ),
    ),
  ];
}

it('defines in each block what the block uses, and waits for a limited time', () => {
  const waiting = commandBlocks().filter((block) => /(?:^|[&|] )retry \.\/on /m.test(block));
  expect(waiting.length).toBeGreaterThan(10);
  for (const block of waiting) expect(block).toMatch(/^(?:\S+='.*' &&\n)?retry\(\) \{/);
  const asking = commandBlocks().flatMap((block) => block.match(/.{19}until curl/g) ?? []);
  expect(new Set(asking)).toEqual(new Set([`timeout 300 sh -c "until curl`]));
});

it('gives up after 60 attempts, and stops what follows', () => {
  const [define = ''] = withRetryDefinition([retryCommand('false')]);
  const count = 'count=0; sleep() { count=$((count + 1)); }';
  const { stdout } = spawnSync(
    'sh',
    ['-c', `${count}\n${define}\nretry false && echo on; echo $count`],
    {
      encoding: 'utf8',
    },
  );
  expect(stdout).toBe('59\n');
});

it('saves a download wholly or not at all, and keeps a different earlier file', () => {
  const cwd = mkdtempSync(path.join(tmpdir(), 'quorate-save-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const run = (script: string) => spawnSync('sh', ['-c', script], { cwd, encoding: 'utf8' });
  const save = (line: string) => run(chainCommands([saveOutputAs('key', line)]).join('\n')).status;
  expect(['echo one', 'echo one', 'echo two'].map(save)).toEqual([0, 0, 0]);
  expect(['true', `sh -c 'echo half; exit 255'`].map(save)).toEqual([1, 1]);
  expect(run('cat key private/*; ls -l key | cut -c1-10').stdout).toBe('two\none\n-rw-------\n');
});

it('asks the API server of a master itself, not the endpoint', () => {
  const readyz = commandBlocks().flatMap((block) => block.match(/^\.\/on .*\/readyz\b.*/gm) ?? []);
  expect(readyz.length).toBeGreaterThan(5);
  for (const line of readyz) expect(line).not.toContain('admin.conf kubectl get --raw');
});

it('asks stacked etcd on the loopback address where it listens', () => {
  const design = topology().stacked(3).build();
  expect(runbookOf(design)).toContain('--endpoints="https://127.0.0.1:2379"');
  design.hosts.forEach((host, at) => (host.addresses = [`fd00::${at + 1}`]));
  const { files } = buildBundle(design, { language: 'en' });
  const asking = files.filter((file) => /RUNBOOK\.md|etcd-backup\.sh/.test(file.path));
  expect(asking).toHaveLength(4);
  for (const { content } of asking) {
    expect(content).toContain('--endpoints="https://[::1]:2379"');
    expect(content).not.toContain('127.0.0.1:2379');
  }
});

it('drains nodes in the same way everywhere: also with emptyDir data, and for a limited time', () => {
  const design = topology().stacked(3).workers(1).build();
  const plans = planWithTexts(stackedDesign(5), stackedDesign(3))
    .steps('remove-master')
    .map(({ run }) => run);
  const drains = [runbookOf(design), ...plans].flatMap((text) =>
    Array.from(text.matchAll(/kubectl drain .*/g), ([line]) => line),
  );
  expect(drains.length).toBeGreaterThan(2);
  for (const line of drains) {
    expect(line).toMatch(
      /^kubectl drain --ignore-daemonsets --delete-emptydir-data --timeout=10m /,
    );
  }
});
