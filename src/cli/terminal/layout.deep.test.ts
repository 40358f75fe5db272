import { readFileSync, writeFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { beforeAll, expect, it } from 'vitest';
import { printedWidth } from '../../report/blocks/text-table.ts';
import { requiredLanguageCases } from '../../testing/texts/may-lack-chinese.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const file = '"my prod (1).yaml"';
const rows = ['north', 'south', 'west'].map(
  (zone, at) => `m${at},10.0.0.1${at},master+etcd,${zone}`,
);
const list = ['name,ip,role,zone', 'a,10.0.0.5,lb,north', 'b,10.0.0.6,lb,south', ...rows].join(
  '\n',
);
const commandsIn = (text: string): string[] => text.match(/quorate .*/g) ?? [];
const firstLines = (text: string): string[] =>
  text.split('\n\n').map((section) => section.split('\n')[0] ?? '');
const matching = (...patterns: RegExp[]) => patterns.map((each) => expect.stringMatching(each));

let created = '';
beforeAll(async () => {
  writeFileSync('hosts.csv', list);
  created = (await runCli(`new --hosts hosts.csv -o ${file}`)).out;
});

it('prints what happened, the verdict, the question, the problems and the summary', () => {
  expect(firstLines(created)).toEqual(
    matching(
      /^Created my prod \(1\)\.yaml: 2 load balancers, 3 masters and 3 etcd members in 3 zones\.$/,
      /^Verdict \(amber\): /,
      /share a VIP\?$/,
      /^Warnings:$/,
      /^To fill in: DNS name of the API\.$/,
    ),
  );
  expect(created).toContain(`quorate edit ${file} --apply load-balancers:yes\n`);
});

it('lists only the warnings that an edit has caused or resolved', async () => {
  const edit = (line: string) => runCli(`edit ${line} --force`);
  const { out } = await edit(`${file} --set etcd-cluster.backupTarget=s3://b -o saved.yaml`);
  expect(out).toMatch(/^Wrote saved\.yaml:\n {2}Set “Backup target” of .* to s3:\/\/b\n\n/);
  expect(out).toContain('\n\nResolved:\n  No etcd backup\n\n');
  expect(out).not.toMatch(/arnings:|Before:/);
  expect((await edit('saved.yaml --set etcd-cluster.backupTarget=')).out).toContain(
    '\n\nNew warnings:\n  No etcd backup\n\n',
  );
});

it('keeps the stored fields for --dry-run and JSON only', async () => {
  const line = `edit ${file} --vip 10.0.0.4/24`;
  for (const option of ['--dry-run', '--format json -o json.yaml'])
    expect((await runCli(`${line} ${option}`)).out).toContain('cidr=10.0.0.0/24 stretched=false');
  const { out } = await runCli(`${line} -o text.yaml`);
  expect(out).toMatch(/^Wrote text.yaml:\n {2}Added VIP api-vip \(10.0.0.4\)\n.*0\/24\n\n/);
});

it.each([file, 'stacked-3-zones'])('suggests only commands that work for %s', async (design) => {
  const values = { ADDRESS: '10.0.0.99', NAME: 'k8s', TARGET: 's3://b' };
  const commands = commandsIn((await runCli(`check ${design} --verbose`)).out);
  expect(commands.length).toBeGreaterThan(3);
  for (const command of commands) {
    const filled = command.replace(/(?<==)[A-Z]+/g, (word) => values[word as keyof typeof values]);
    const { status, err } = await runCli(`${filled.replace('quorate ', '')} --dry-run`);
    expect({ command, status, err }).toEqual({ command, status: 0, err: '' });
  }
});

it.each(requiredLanguageCases('en', 'zh'))(
  'wraps and colours %s on a terminal, but keeps commands whole',
  async (language) => {
    const line = `check ${file} --language ${language}`;
    const on = (hasColour: boolean) => ({ terminals: { output: { columns: 50, hasColour } } });
    const piped = (await runCli(line)).out;
    const [plain, coloured] = [await runCli(line, on(false)), await runCli(line, on(true))];
    expect(coloured.out).not.toBe(plain.out);
    expect(stripVTControlCharacters(coloured.out)).toBe(plain.out);
    expect(commandsIn(plain.out)).toEqual(commandsIn(piped));
    const tooLong = plain.out.split('\n').filter((each) => printedWidth(each) > 50);
    expect(tooLong.filter((each) => !/^ *quorate /.test(each))).toEqual([]);
    await runCli(`${line} -o ${language}.txt`, on(true));
    expect(readFileSync(`${language}.txt`, 'utf8')).toBe(piped);
  },
);

it('says how to check one of two diagrams in a page', async () => {
  const diagram = (name: string) =>
    `\`\`\`mermaid\nflowchart TB\nlb[HAProxy] --> a[${name} master 1] & b[${name} master 2]\n\`\`\`\n`;
  writeFileSync('two designs.md', `${diagram('old')}\n${diagram('new')}`);
  const [command = ''] = commandsIn((await runCli('check "two designs.md"')).err);
  const { out } = await runCli(command.replace('quorate ', ''));
  expect(commandsIn(out).filter((each) => each.startsWith('quorate check'))).toHaveLength(2);
});

it.each(['check', 'analyze', 'simulate'])('says that a report of %s is no design', async (name) => {
  await runCli(`${name} stacked -o ${name}.json`);
  expect(await runCli(`check ${name}.json`)).toMatchObject({
    status: 2,
    err: expect.stringContaining('is a report from Quorate, not a design'),
  });
});
