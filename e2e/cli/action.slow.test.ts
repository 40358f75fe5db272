import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { describeWith, programPath } from '../configs/tools.ts';
import { commandLine } from './command-line.ts';
import { unreachableRegistry } from './registry.ts';
import { commitAll, git, shallowCheckout } from './repository.ts';
import { shiftedClockVariables } from '../support/clock.ts';

interface Step {
  readonly id?: string;
  readonly env: Readonly<Record<string, string>>;
  readonly run: string;
}

const root = path.resolve(import.meta.dirname, '../..');
const action = parse(readFileSync(path.join(root, 'action.yml'), 'utf8')) as {
  inputs: Record<string, { default: string }>;
  runs: { steps: [setUpNode: { with: { 'node-version': number } }, install: Step, check: Step] };
};
const [setUpNode, install, check] = action.runs.steps;
const { folder, quorate } = commandLine();
const inFolder = (name: string): string => path.join(folder, name);
const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as {
  version: string;
};
const actionPath = inFolder(`_actions/owner/quorate/v${version}`);

/**
 * Copies the source, as the runner downloads it. Other tests write reports and builds into the
 * checkout meanwhile, and the `tar` of the action fails if a folder changes while it reads.
 */
function downloadAction(): void {
  const ignored = readFileSync(path.join(root, '.gitignore'), 'utf8').split('\n');
  const leftOut = new Set(['.git', ...ignored].map((name) => path.resolve(root, name)));
  leftOut.delete(root);
  cpSync(root, actionPath, { recursive: true, filter: (from) => !leftOut.has(from) });
}

/** What expressions can name, as the runner knows it. */
const context = new Map<string, string>([
  ['github.action_repository', 'owner/quorate'],
  ['github.action_ref', 'main'],
]);

/** The value of a text that can be an expression such as `${{ a || b }}`. */
function valueOf(text: string): string {
  if (!text.startsWith('${{')) return text;
  const names = text.slice('${{ '.length, -' }}'.length).split(' || ');
  const unknown = names.find((name) => !context.has(name) && !name.startsWith('github.'));
  if (unknown !== undefined) throw new Error(`${unknown} has no value`);
  return names.map((name) => context.get(name)).find(Boolean) ?? '';
}

/** Runs a step as GitHub's runner does. */
function runStep({ id, env, run }: Step, inputs: Record<string, string> = {}) {
  for (const [name, input] of Object.entries(action.inputs)) {
    context.set(`inputs.${name}`, inputs[name] ?? valueOf(input.default));
  }
  const values = Object.entries(env).map(([name, expression]) => [name, valueOf(expression)]);
  const files = { GITHUB_OUTPUT: inFolder('output'), GITHUB_STEP_SUMMARY: inFolder('summary') };
  for (const file of Object.values(files)) writeFileSync(file, '');
  // Without the variables of the test run, such as NODE_ENV, which would change the build.
  const outer = Object.entries(process.env).filter(
    ([name]) => !/^(?:NODE_ENV|VITEST|npm_package)/.test(name),
  );
  const { status, stdout, stderr } = spawnSync(
    'bash',
    ['--noprofile', '--norc', '-eo', 'pipefail', '-c', run],
    {
      cwd: inFolder('repository'),
      encoding: 'utf8',
      timeout: 1_200_000,
      env: {
        ...Object.fromEntries([...outer, ...values]),
        ...files,
        ...shiftedClockVariables,
        GITHUB_ACTION_PATH: actionPath,
        GITHUB_SERVER_URL: pathToFileURL(inFolder('server')).href,
        RUNNER_TEMP: folder,
        npm_config_prefer_offline: 'true',
      },
    },
  );
  for (const [, name, value = ''] of readFileSync(files.GITHUB_OUTPUT, 'utf8').matchAll(
    /^(\w+)=(.*)$/gm,
  )) {
    context.set(`steps.${id}.outputs.${name}`, value);
  }
  return { status, log: stdout + stderr, summary: readFileSync(files.GITHUB_STEP_SUMMARY, 'utf8') };
}

it('builds its archive, and checks the designs and diagrams of a repository', async ({
  task,
  skip,
}) => {
  // A second try must not find the design that the first one has changed.
  rmSync(inFolder('repository'), { recursive: true, force: true });
  mkdirSync(inFolder('repository/my docs'), { recursive: true });
  downloadAction();
  // The tag has no release yet.
  rmSync(inFolder('server'), { recursive: true, force: true });
  context.set('github.action_ref', `v${version}`).delete('github.base_ref');
  const installed = runStep(install);
  const reason = installed.status === 0 ? undefined : unreachableRegistry(installed.log);
  if (reason !== undefined) {
    task.meta.notRun = reason;
    skip(reason);
  }
  if (installed.status !== 0) throw new Error(`Not installed:\n${installed.log.slice(-1000)}`);

  expect(installed.log).toContain('Building Quorate');

  const design = 'repository/prod.topology.yaml';
  const page = 'repository/my docs/cluster.md';
  await quorate(['edit', design, '--start', 'stacked-3-zones']);
  writeFileSync(
    inFolder(page),
    '<!-- quorate: ../prod.topology.yaml view=canvas -->\n<!-- /quorate -->\n',
  );
  await quorate(['render', '--update', page]);
  const inputs = { pages: 'my docs/*.md\n', sarif: 'out.sarif' };
  expect(runStep(check, inputs)).toMatchObject({
    status: 0,
    summary: expect.stringMatching(/^> .*not compared with a base.*survives/is),
  });
  const origin = inFolder('origin');
  rmSync(origin, { recursive: true, force: true });
  cpSync(inFolder('repository'), origin, { recursive: true });

  // Both checks report, although the first one fails.
  await quorate(['edit', design, '--remove', 'master-3']);
  const failed = runStep(check, inputs);
  expect(failed.status).toBe(1);
  expect(failed.log).toContain('[control-plane/two-masters-stacked]');
  expect(failed.log).toContain('is out of date');
  expect(readFileSync(inFolder('repository/out.sarif'), 'utf8')).toContain('prod.topology.yaml');
  expect(runStep(check, { 'fail-on': 'none' }).status).toBe(0);
  expect(runStep(check, { 'fail-on': 'red' }).status).toBe(1);
  expect(runStep(check, { ...inputs, designs: '' }).status).toBe(1);

  // Nothing to check is never a success.
  expect(runStep(check, { designs: '' }).status).toBe(2);
  expect(runStep(check, { designs: 'nothing/*.json' }).status).toBe(2);
  appendFileSync(inFolder(design), '[');
  expect(runStep(check, inputs).status).toBe(2);

  // A pull request that loses a master.
  git(origin, 'init', '--initial-branch', 'main');
  commitAll(origin);
  git(origin, 'checkout', '-b', 'topic');
  await quorate(['edit', 'origin/prod.topology.yaml', '--remove', 'master-3']);
  commitAll(origin);
  shallowCheckout(origin, 'topic', inFolder('repository'));
  context.set('github.base_ref', 'main');
  expect(runStep(check, { 'fail-on': 'none', 'fail-on-worse': 'true' })).toMatchObject({
    status: 1,
    summary: expect.stringMatching(/^# Compared with main.*Worse.*## Changes.*## New problems/s),
  });
  expect(runStep(check, { 'fail-on': 'none' }).status).toBe(0);
  expect(
    runStep(check, { 'fail-on': 'none', 'fail-on-worse': 'true', base: 'gone' }),
  ).toMatchObject({ status: 2 });
  expect(runStep(check, { 'fail-on': 'none', base: 'gone' })).toMatchObject({
    status: 0,
    log: expect.stringMatching(/^::warning::The designs were not compared/m),
  });
  expect(runStep(check, { 'fail-on-worse': 'yes' }).status).toBe(2);

  const work = path.resolve(context.get('steps.install.outputs.quorate') ?? '', '../../..');
  const archive = path.join(work, `quorate-${version}.tgz`);
  expect(runStep(install, { archive })).toMatchObject({ status: 0 });
  const release = `server/owner/quorate/releases/download/v${version}`;
  cpSync(archive, inFolder(`${release}/${path.basename(archive)}`));
  expect(runStep(install)).toMatchObject({
    status: 0,
    log: expect.not.stringContaining('Building'),
  });
  // Without a base, so that nothing is fetched into this checkout.
  expect(runStep(check, { designs: path.join(root, 'docs/examples'), base: '' })).toMatchObject({
    status: 0,
  });
}, 1_500_000);

describeWith(['shellcheck'], 'the scripts of the action', () => {
  it('run in a Node that the package supports', () => {
    expect(readFileSync(path.join(root, 'package.json'), 'utf8')).toContain(
      `"node": ">=${setUpNode.with['node-version']}"`,
    );
  });

  it.each([install, check])('pass shellcheck, and contain no expression', ({ run }) => {
    expect(run).not.toContain('${{');
    const args = ['--shell', 'bash', '--exclude', 'SC2153,SC2164', '-'];
    expect(
      spawnSync(programPath('shellcheck'), args, { input: run, encoding: 'utf8' }).stdout,
    ).toBe('');
  });
});
