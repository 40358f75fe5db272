import { writeFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const masters = (roles: string): string =>
  [1, 2, 3].map((n) => `m${n}["cp-${n}<br/>10.20.0.1${n}<br/>${roles}"]`).join(' & ');
const diagram = `flowchart TB\n v["kube-vip 10.20.0.10"] --> ${masters('master + etcd')}\n`;
const request = 'Compare the hosts and their roles with your drawing.';

beforeAll(() => {
  writeFileSync('drawn.mmd', diagram);
  writeFileSync('two.md', `\`\`\`mermaid\n${diagram}\`\`\`\n\n`.repeat(2));
});

it.each([
  'import drawn.mmd -o a.json',
  'import drawn.mmd -o b.json --verbose',
  'import drawn.mmd -o c.json --format json',
  'import two.md -o d.json',
  'check drawn.mmd',
  'edit e.json --start drawn.mmd',
])('“%s” asks once to compare the hosts, and the import is complete', async (line) => {
  const { status, out, err } = await runCli(line);
  expect([status, `${out}${err}`.split(request).length - 1]).toEqual([0, 1]);
  expect(`${out}${err}`).not.toContain('Not confirmed');
});

it('does not ask about a diagram with an embedded design', async () => {
  await runCli('render stacked-3-zones --view cluster --design -o own.mmd');
  const { status, out, err } = await runCli('import own.mmd -o own.json');
  expect([status, `${out}${err}`.includes(request)]).toEqual([0, false]);
});

it('asks the question of a list about a VIP without lines', async () => {
  writeFileSync('vip.mmd', `flowchart TB\n v["API VIP 10.20.0.10"]\n ${masters('master + etcd')}`);
  expect((await runCli('check vip.mmd')).out).toContain(
    'Does a redundant load balancer answer at 10.20.0.10',
  );
});

it('points to the open question of a diagram without etcd', async () => {
  writeFileSync('bare.mmd', `flowchart TB\n v["kube-vip 10.20.0.10"] --> ${masters('master')}`);
  expect((await runCli('import bare.mmd -o bare.json')).out).toContain('--list offers');
  expect((await runCli('check bare.json')).out).toContain('Where does etcd run?');
});
