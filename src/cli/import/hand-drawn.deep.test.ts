import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const masters = (roles: string): string =>
  [1, 2, 3].map((n) => `m${n}["cp-${n}<br/>10.20.0.1${n}<br/>${roles}"]`).join(' & ');
const diagram = `flowchart TB\n v["kube-vip 10.20.0.10"] --> ${masters('master + etcd')}\n`;
const request = 'Compare the hosts, roles and locations with your drawing.';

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
])('“%s” asks to compare the hosts', async (line) => {
  const { status, out, err } = await runCli(line);
  expect([status, `${out}${err}`.includes(request)]).toEqual([0, true]);
});

it('shows each label beside its reading', async () => {
  expect((await runCli('import drawn.mmd -o f.json')).out).toContain(
    'm3 (cp-3 10.20.0.13 master + etcd): control-plane+etcd',
  );
});

it('takes the only cluster among other diagrams, unless one cannot be read', async () => {
  const page = (...texts: string[]) =>
    texts.map((each) => `\`\`\`mermaid\n${each}\n\`\`\`\n`).join('');
  writeFileSync('one.md', page('flowchart TD\na[Printer] --> b[Paper]', 'pie\n"a": 1', diagram));
  for (const line of [
    'check one.md',
    'render one.md',
    'edit g.json --start one.md',
    'import one.md -o h.json',
  ])
    expect([line, (await runCli(line)).status]).toEqual([line, 0]);
  expect(existsSync('h.json')).toBe(true);
  writeFileSync('broken.md', page(diagram, 'flowchart TD\na[master-1 --> b'));
  expect(await runCli('check broken.md')).toMatchObject({
    status: 2,
    err: expect.stringContaining('syntax error') as string,
  });
});

it('names the pages of a drawing that are past the limit', async () => {
  const cell = '<mxCell id="a" value="Printer" vertex="1"/>';
  const pageOf = (_: unknown, at: number) =>
    `<diagram name="Floor ${at + 1}"><mxGraphModel><root>${cell}</root></mxGraphModel></diagram>`;
  writeFileSync('many.drawio', `<mxfile>${Array.from({ length: 51 }, pageOf).join('')}</mxfile>`);
  expect(await runCli('check many.drawio')).toMatchObject({
    status: 2,
    err: expect.stringContaining('did not read Floor 51') as string,
  });
});

it('does not ask about Quorate’s own drawing of draw.io until it is edited', async () => {
  await runCli('render stacked-3-zones -o own.drawio');
  expect((await runCli('check own.drawio')).err).not.toContain(request);
  writeFileSync('own.drawio', readFileSync('own.drawio', 'utf8').replaceAll('master-3', 'ordered'));
  expect((await runCli('check own.drawio')).err).toContain(request);
});

it('does not ask about a diagram with an embedded design', async () => {
  await runCli('render stacked-3-zones --view cluster --design -o own.mmd');
  const { status, out, err } = await runCli('import own.mmd -o own.json');
  expect([status, `${out}${err}`.includes(request)]).toEqual([0, false]);
});

it('asks the question of a list about a VIP without lines', async () => {
  writeFileSync('vip.mmd', `flowchart TB\n v["API VIP 10.20.0.10"]\n ${masters('master + etcd')}`);
  expect((await runCli('check vip.mmd')).out).toContain(
    'Is 10.20.0.10 served by a redundant load balancer?',
  );
});

it('points to the open question of a diagram without etcd', async () => {
  writeFileSync('bare.mmd', `flowchart TB\n v["kube-vip 10.20.0.10"] --> ${masters('master')}`);
  expect((await runCli('import bare.mmd -o bare.json')).out).toContain(
    'quorate edit bare.json --apply etcd-placement:masters',
  );
  expect((await runCli('check bare.json')).out).toContain('Where does etcd run?');
});
