import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { describeWith, program } from '../configs/tools.ts';
import { commandLine } from './command-line.ts';
import { unreachableRegistry } from './registry.ts';

interface Step {
  readonly id?: string;
  readonly env: Readonly<Record<string, string>>;
  readonly run: string;
}

const root = path.resolve(import.meta.dirname, '../..');
const action = parse(readFileSync(path.join(root, 'action.yml'), 'utf8')) as {
  inputs: Record<string, { default: string }>;
  runs: { steps: [install: Step, check: Step] };
};
const [install, check] = action.runs.steps;
const { folder, quorate } = commandLine();
const inFolder = (name: string): string => path.join(folder, name);

/**
 * Copies the source, as the runner downloads it. Other tests write reports and builds into the
 * checkout meanwhile, and the `tar` of the action fails if a folder changes while it reads.
 */
function downloadAction(): void {
  const ignored = readFileSync(path.join(root, '.gitignore'), 'utf8').split('\n');
  const leftOut = new Set(['.git', ...ignored].map((name) => path.resolve(root, name)));
  leftOut.delete(root);
  cpSync(root, inFolder('action'), { recursive: true, filter: (from) => !leftOut.has(from) });
}

/** What expressions can name, as the runner knows it. */
const context = new Map<string, string>();

/** Runs a step as GitHub's runner does. */
function runStep({ id, env, run }: Step, inputs: Record<string, string> = {}) {
  for (const [name, input] of Object.entries(action.inputs)) {
    context.set(`inputs.${name}`, inputs[name] ?? input.default);
  }
  const values = Object.entries(env).map(([name, expression]) => {
    const value = context.get(expression.slice('${{ '.length, -' }}'.length));
    if (value === undefined) throw new Error(`${expression} has no value`);
    return [name, value];
  });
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
      timeout: 540_000,
      env: {
        ...Object.fromEntries([...outer, ...values]),
        ...files,
        GITHUB_ACTION_PATH: inFolder('action'),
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
  const installed = runStep(install);
  const reason = installed.status === 0 ? undefined : unreachableRegistry(installed.log);
  if (reason !== undefined) {
    task.meta.notRun = reason;
    skip(reason);
  }
  if (installed.status !== 0) throw new Error(`Not installed:\n${installed.log.slice(-1000)}`);

  const design = 'repository/prod.topology.yaml';
  const page = 'repository/my docs/cluster.md';
  await quorate(['edit', design, '--start', 'stacked-3-zones']);
  writeFileSync(
    inFolder(page),
    '<!-- quorate: ../prod.topology.yaml --view canvas -->\n<!-- /quorate -->\n',
  );
  await quorate(['render', '--update', page]);
  const inputs = { pages: 'my docs/*.md\n', sarif: 'out.sarif' };
  expect(runStep(check, inputs)).toMatchObject({
    status: 0,
    summary: expect.stringMatching(/survives/i),
  });

  // Both checks report, although the first one fails.
  await quorate(['edit', design, '--remove', 'master-3']);
  const failed = runStep(check, inputs);
  expect(failed.status).toBe(1);
  expect(failed.log).toContain('[control-plane/two-masters-stacked]');
  expect(failed.log).toContain('is out of date');
  expect(readFileSync(inFolder('repository/out.sarif'), 'utf8')).toContain('prod.topology.yaml');
  expect(runStep(check, { 'fail-on': 'none' }).status).toBe(0);
  expect(runStep(check, { ...inputs, designs: '' }).status).toBe(1);

  // Nothing to check is never a success.
  expect(runStep(check, { designs: '' }).status).toBe(2);
  expect(runStep(check, { designs: 'nothing/*.json' }).status).toBe(2);
  appendFileSync(inFolder(design), '[');
  expect(runStep(check, inputs).status).toBe(2);

  const work = path.resolve(context.get('steps.install.outputs.quorate') ?? '', '../../..');
  const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as {
    version: string;
  };
  const archive = path.join(work, `quorate-${version}.tgz`);
  expect(runStep(install, { archive })).toMatchObject({ status: 0 });
  expect(runStep(check, { designs: path.join(root, 'docs/examples') })).toMatchObject({
    status: 0,
  });
});

describeWith(['shellcheck'], 'the scripts of the action', () => {
  it.each(action.runs.steps)('pass shellcheck, and contain no expression', ({ run }) => {
    expect(run).not.toContain('${{');
    const args = ['--shell', 'bash', '--exclude', 'SC2153,SC2164', '-'];
    expect(spawnSync(program('shellcheck'), args, { input: run, encoding: 'utf8' }).stdout).toBe(
      '',
    );
  });
});
