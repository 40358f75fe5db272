import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { bankDesign } from '../../testing/designs/bank-design.ts';
import { topology } from '../../testing/topology-builder.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

/** Runs `export`, and returns the paths that it wrote. */
async function exportedPaths(line: string): Promise<string[]> {
  const { status, out } = await runCli(`export ${line} --format json`);
  expect(status).toBe(0);
  return JSON.parse(out).files;
}

const lastLines = (text: string, count: number): string[] =>
  text.trimEnd().split('\n').slice(-count);

async function designFor(installer: string): Promise<string> {
  const file = `for-${installer}.json`;
  await runCli(
    `new --template stacked-3-zones --set cluster.installer=${installer} -o ${file} --force`,
  );
  return file;
}

it.each([
  ['kubeadm', ['setup.sh', 'RUNBOOK.md', 'hosts/master-1/']],
  ['kubespray', ['tools/kubespray/']],
  ['kubekey', ['tools/kubekey/']],
  ['kubeasz', ['tools/kubeasz/']],
  ['k3s', ['hosts/master-1/']],
])('writes only the files of %s', async (installer, own) => {
  const tools = ['kubespray/', 'kubekey/', 'kubeasz/', 'collect.sh'].map((each) => `tools/${each}`);
  const all = ['setup.sh', 'RUNBOOK.md', 'hosts/master-1/', ...tools];
  await runCli(`export ${await designFor(installer)} -o ${installer}.zip --install-scripts`);
  const paths = Object.keys(unzipSync(readFileSync(`${installer}.zip`)));
  expect(all.filter((start) => paths.some((each) => each.startsWith(start)))).toEqual(own);
});

it.each(['kind', 'kind.zip'])(
  'writes Config files to %s, and then keeps the kind unless a flag names the other',
  async (output) => {
    const marks = async (flag = ''): Promise<string[]> =>
      (await exportedPaths(`stacked-3-zones -o ${output} ${flag}`)).filter((each) =>
        ['OPERATIONS.md', 'setup.sh'].includes(each),
      );
    expect(await marks()).toEqual(['OPERATIONS.md']);
    expect(await marks()).toEqual(['OPERATIONS.md']);
    expect(await marks('--install-scripts')).toEqual(['setup.sh']);
    expect(await marks()).toEqual(['setup.sh']);
    expect(await marks('--force')).toEqual(['setup.sh']);
    expect(await marks('--config-files')).toEqual(['OPERATIONS.md']);
    expect(await marks()).toEqual(['OPERATIONS.md']);
  },
);

it('keeps the kind of a folder and a zip without a checksum list', async () => {
  const old = path.resolve(
    import.meta.dirname,
    '../../../e2e/released/b786303/stacked-3-zones.zip',
  );
  writeFileSync('old.zip', readFileSync(old));
  expect(await exportedPaths('stacked-3-zones -o old.zip')).toContain('setup.sh');
  await runCli('export stacked-3-zones -o unlisted --install-scripts');
  rmSync('unlisted/quorate-checksums.txt');
  expect(await exportedPaths('stacked-3-zones -o unlisted')).toContain('setup.sh');
});

it('takes neither your own files nor the only download of a design for Install scripts', async () => {
  mkdirSync('own');
  for (const name of ['setup.sh', 'inventory.txt']) writeFileSync(`own/${name}`, 'mine\n');
  await runCli(`export ${await designFor('kubespray')} -o switched`);
  for (const folder of ['own', 'switched'])
    expect(await exportedPaths(`stacked-3-zones -o ${folder}`)).toContain('OPERATIONS.md');
});

it('refuses both flags, and notes a flag without an effect', async () => {
  expect(
    await runCli('export single-master -o two --config-files --install-scripts'),
  ).toMatchObject({
    status: 2,
    err: expect.stringContaining('two different bundles'),
  });
  expect(existsSync('two')).toBe(false);
  const line = `export ${await designFor('kubespray')} -o one`;
  for (const flag of ['--config-files', '--install-scripts'])
    expect((await runCli(`${line} ${flag}`)).err).toContain(`${flag} has no effect`);
  expect((await runCli(line)).err).not.toMatch(/no effect|Config files|Install scripts/);
});

it('ends with what to read or run next', async () => {
  writeFileSync('ready.json', writeDocument(bankDesign()));
  const last = async (line: string) => lastLines((await runCli(`export ${line}`)).err, 1)[0];
  expect(await last('ready.json -o next')).toBe('Next, follow README.md in next.');
  expect(
    lastLines((await runCli('export ready.json -o "my run" --install-scripts')).err, 2),
  ).toEqual(['Next, read README.md in my run. Then run:', '  sh "my run/setup.sh"']);
  expect(await last('ready.json -o run.zip --install-scripts')).toMatch(
    /unpack run\.zip.*sh setup\.sh/,
  );
  expect(await last('stacked-3-zones -o draft --install-scripts')).toMatch(/enter the real values/);
});

it('writes the files of a design with an error, but exits with 1 and ends with the reason', async () => {
  await runCli('new --template stacked-3-zones --set master-2.addresses=10.0.0.999 -o wrong.json');
  const { status, err } = await runCli('export wrong.json -o wrong');
  expect([status, existsSync('wrong/README.md')]).toEqual([1, true]);
  expect(err).toMatch(/^Error: .*\n.*10\.0\.0\.999/m);
  expect(lastLines(err, 3)).toEqual([
    'Do not install these files. The design has 1 error.',
    'After you have changed the design, export it again:',
    '  quorate export wrong.json -o wrong',
  ]);
});

it.each(['next', 'accept-loss'])(
  'fails for a red design until the printed --apply %s has run',
  async (id) => {
    const red = topology()
      .zones(2)
      .stacked(3)
      .loadBalancers(2)
      .vip('10.0.0.100')
      .oneSegment()
      .build();
    expect(judge(indexTopology(red)).colour).toBe('red');
    writeFileSync('red.json', writeDocument(red));
    const line = `export red.json -o ${id} --install-scripts`;
    const refuses = (): boolean => /^has_errors </m.test(readFileSync(`${id}/setup.sh`, 'utf8'));
    const { status, err } = await runCli(line);
    expect([status, refuses()]).toEqual([1, true]);
    expect(err).toContain('Do not install these files.');
    const command = `edit red.json --apply ${id}`;
    expect(err).toContain(`quorate ${command}\n`);
    await runCli(command);
    expect([(await runCli(line)).status, refuses()]).toEqual([0, false]);
  },
);

it('fails like check for an error that depends on the date, but writes the same files', async () => {
  const design = bankDesign();
  const waiver = {
    rule: 'control-plane/support-ended',
    severity: 'error',
    reason: 'Policy',
  } as const;
  writeFileSync(
    'dated.json',
    writeDocument({ ...design, checks: { ...design.checks, waivers: [waiver] } }),
  );
  const statuses = async (today: string) => [
    (await runCli('check dated.json', { today })).status,
    (await runCli(`export dated.json -o ${today}.zip`, { today })).status,
  ];
  expect([await statuses('2020-01-01'), await statuses('2099-01-01')]).toEqual([
    [0, 0],
    [1, 1],
  ]);
  expect(readFileSync('2099-01-01.zip').equals(readFileSync('2020-01-01.zip'))).toBe(true);
});

it('passes like check if only an assumed answer causes an error, but says not to install', async () => {
  const design = topology().stacked(3).loadBalancers(1).vip('10.0.0.100').build();
  design.checks.unknown = [{ fact: 'load-balancers' }];
  writeFileSync('open.json', writeDocument(design));
  const { status, err } = await runCli('export open.json -o open --install-scripts');
  expect([status, (await runCli('check open.json')).status]).toEqual([0, 0]);
  expect(err).toContain('Do not install these files. The installed cluster would have');
  expect(readFileSync('open/setup.sh', 'utf8')).toMatch(/^has_errors </m);
});
