import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();
beforeEach(() => {
  for (const name of ['out', '.quorate']) rmSync(name, { recursive: true, force: true });
  mkdirSync('out');
});

const keys = '/pki/out/\n/hosts/*/etc/etcd/pki/\n/hosts/*/etc/kubernetes/pki/\n';
const [stacked, external] = ['stacked-3-zones', 'external-5-5-3-zones'];

async function exportOver(existing: string, line: string) {
  writeFileSync('out/.gitignore', existing);
  const { status, err } = await runCli(`export ${line} -o out`);
  const notes = err.split('\n').filter((each) => each.includes('.gitignore'));
  return { status, notes, text: readFileSync('out/.gitignore', 'utf8') };
}

it.each([stacked, `${stacked} --install-scripts`, external])(
  'makes git ignore the secrets in an export of %s',
  async (line) => {
    await runCli(`export ${line} -o out`);
    const git = (...words: string[]) =>
      execFileSync('git', words, { cwd: 'out', encoding: 'utf8' });
    git('init', '-q');
    const secrets = [
      'private/credentials',
      'kubeconfig',
      ...(line === external ? ['pki/out/ca.key'] : []),
    ];
    expect(
      git('check-ignore', ...secrets, 'README.md', '.gitignore')
        .trim()
        .split('\n'),
    ).toEqual(secrets);
  },
);

it.each([
  ['*.swp\n', stacked, '/kubeconfig, /private/'],
  ['*.swp\n', `${stacked} --force`, '/kubeconfig, /private/'],
  ['\n/kubeconfig\n', stacked, '/private/'],
  [`${keys}private\n`, external, '/kubeconfig'],
  [`# Made by Quorate 0.12.0.\n${keys}/kubeconfig\nmine\n`, external, '/private/'],
])('keeps %j in an export of %s, with one note', async (text, line, lacking) => {
  const notes = [expect.stringContaining(`was kept, but it is missing ${lacking}.`)];
  expect(await exportOver(text, line)).toEqual({ status: 0, notes, text });
});

it('keeps a file that lacks nothing, without a note', async () => {
  const text = `${keys}/private/\r\n/kubeconfig\r\nmine\r\n`;
  expect(await exportOver(text, stacked)).toEqual({ status: 0, notes: [], text });
});

it.each([`# Made by Quorate 0.12.0.\n${keys}/kubeconfig\n`, '/kubeconfig\n'])(
  'replaces %j, which has no pattern of the user, if the export has keys',
  async (text) => {
    const result = await exportOver(text, external);
    expect(result.status).toBe(0);
    expect(result.text).toMatch(/^\/pki\/out\/$[^]*^\/private\/$/m);
  },
);

it('refuses a file of the user that would let git publish keys', async () => {
  const text = '/private/\n/kubeconfig\nmine\n';
  expect(await exportOver(text, external)).toMatchObject({ status: 2, text });
  expect(existsSync('out/README.md')).toBe(false);
});
