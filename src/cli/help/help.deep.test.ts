import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { printedWidth } from '../../report/blocks/text-table.ts';
import { levels } from '../check/exit-status.ts';
import { allOptions, commandLoaders } from '../commands.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { formatNames } from '../render/view-arguments.ts';
import { commandHelps, commandNames } from './commands.ts';
import { optionHelps, sharedOptionUsages } from './options.ts';

const narrow = { terminals: { output: { columns: 60 } } };

workInEmptyFolder();

const isExample = (line: string): boolean => line.startsWith('  quorate ');

describe.each(['', ...commandNames])('the help of "%s"', (name) => {
  it.each(['en', 'zh'])(
    'has two examples near the top, and fits a narrow terminal in %s',
    async (language) => {
      const { status, out } = await runCli(`help ${name} --language ${language}`, narrow);
      const lines = out.split('\n');
      expect(status).toBe(0);
      // The general help has its examples below the usage line.
      const first = name === '' ? lines.findIndex((line) => line.includes('COMMAND')) + 1 : 0;
      expect(lines.slice(first, first + 3).map(isExample)).toEqual([true, true, false]);
      expect(lines.filter((line) => !isExample(line) && printedWidth(line) > 60)).toEqual([]);
      expect(/\p{Script=Han}/u.test(out)).toBe(language === 'zh');
      expect((await runCli(`${name} --help --language ${language}`, narrow)).out).toBe(out);
    },
  );
});

it('says what Quorate does, and lists five commands before all others', async () => {
  const [about, , ...groups] = (await runCli('--help')).out.split('\n\n');
  const listed = groups.map((group) => group.match(/(?<=^ {2})[a-z]+/gm) ?? []);
  expect(about).toMatch(/^Design a Kubernetes control plane/);
  expect(listed[0]).toEqual(['new', 'open', 'check', 'render', 'export']);
  expect(listed.flat().toSorted()).toEqual(commandNames.toSorted());
});

it('explains exactly the options that exist', async () => {
  const all = await Promise.all(
    commandNames.map(async (name) =>
      Object.keys(allOptions(name, await commandLoaders[name]())).map((option) =>
        `${name} ${option}` in optionHelps ? `${name} ${option}` : option,
      ),
    ),
  );
  expect([...new Set(all.flat())].toSorted()).toEqual(
    Object.keys({ ...optionHelps, ...sharedOptionUsages }).toSorted(),
  );
});

it.each(['en', 'zh'])('gives each level of --fail-on its own line in %s', async (language) => {
  const { out } = await runCli(`help check --language ${language}`);
  for (const level of levels) expect(out).toMatch(new RegExp(`^ +${level}( \\(|[:：（])`, 'm'));
});

it.each(commandNames)('names the shared options of %s in one line', async (name) => {
  const lines = (await runCli(`help ${name}`)).out.split('\n');
  expect(lines.filter((line) => /--force|--language/.test(line) && !isExample(line))).toEqual([
    expect.stringMatching(/^Common options: .*--language en\|zh\.$/),
  ]);
});

it('lists the formats that render has', () => {
  expect(commandHelps.render.formats.toSorted()).toEqual([...formatNames, 'json'].toSorted());
});

/** Makes `prod.topology.yaml` with the list of hosts and the edits of the manual's first page. */
async function runManualEdits(): Promise<void> {
  const page = readFileSync(new URL('../../../docs/first-cluster.md', import.meta.url), 'utf8');
  writeFileSync('hosts.csv', /```csv\n([^`]+)/.exec(page)?.[1] ?? '');
  const edits = page.replaceAll('\\\n', '').match(/(?<=^quorate )(?:new|edit) .*/gm) ?? [];
  expect(edits).not.toEqual([]);
  for (const edit of edits) expect(await runCli(edit)).toMatchObject({ status: 0 });
}

it('begins with examples that work in an empty folder', async () => {
  for (const line of (await runCli('help')).out.split('\n').filter(isExample))
    expect(await runCli(line.replace('quorate ', ''))).toMatchObject({ status: 0 });
  rmSync('demo.topology.yaml');
});

it('has examples that work on the design of the manual, in their order', async () => {
  await runManualEdits();
  // These examples exit with 1, because they find an outage, a worse design and differences.
  const { simulate, compare, diff } = commandHelps;
  const failing: string[] = [simulate.examples[0], compare.examples[1], diff.examples[0]];
  // Skips the commands that start a server. The e2e tests run those.
  for (const name of commandNames.filter((each) => !['open', 'serve', 'mcp'].includes(each))) {
    for (const example of commandHelps[name].examples) {
      const { status, err } = await runCli(example);
      expect.soft(status, `${example}\n${err}`).toBe(failing.includes(example) ? 1 : 0);
    }
  }
});

it.each([
  ['analyse', 'Did you mean analyze?'],
  ['help exprot', 'Did you mean export?'],
  ['sim', 'Did you mean simulate?'],
  ['frobnicate', 'See quorate --help.'],
  ['check --fial-on none', 'check has no option --fial-on. Did you mean --fail-on?'],
  ['check --constructor', 'check has no option --constructor. See quorate help check.'],
  ['check a --profile', '--profile needs a value.'],
  ['check a --profile --fix', '--profile needs a value.'],
  ['check a --fix=yes', '--fix does not take a value.'],
])('answers "%s" with "%s"', async (line, answer) => {
  expect(await runCli(line)).toEqual({
    status: 2,
    out: '',
    err: expect.stringContaining(answer) as string,
  });
});

it.each([
  ...commandNames.map((name) => [name, '--out-dir x'] as const),
  ...commandNames
    .filter((name) => /^[A-Z]/.test(commandHelps[name].takes))
    .map((name) => [name, ''] as const),
  ['new', ''],
  ['new', 'ha.json'],
  ['new', '--template'],
  ['new', '--list=yes'],
  ['rules', '--format doc'],
  ['import', '-o a.json'],
  ['render', 'stacked out.svg'],
] as const)('ends the usage error of "%s %s" with an example', async (name, rest) => {
  const { status, err } = await runCli(`${name} ${rest}`);
  expect([status, err.split(' Example: ')[1]]).toEqual([
    2,
    `quorate ${commandHelps[name].examples[0]}\n`,
  ]);
});
