import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();
beforeAll(async () => {
  const settings =
    '--set cluster.endpoint=k8s.corp.example --set etcd-cluster.backupTarget=s3://etcd/prod';
  await runCli(`edit stacked-3-zones ${settings} -o prod.json`);
});

const moved = (text: string): string => text.replaceAll('"10.0.', '"10.7.');

async function checkWithCopy(edit: (text: string) => string, format = 'text') {
  writeFileSync('copy.json', edit(readFileSync('prod.json', 'utf8')));
  return runCli(`check prod.json copy.json --format ${format}`);
}

it.each(['text', 'json'])(
  'warns of a copy with other addresses, apart from the %s',
  async (format) => {
    const { status, out, err } = await checkWithCopy(moved, format);
    expect(
      err.match(/prod\.json and copy\.json .* prod\/kubernetes-k8s\.corp\.example\./g),
    ).toHaveLength(1);
    expect(out).not.toContain('same backup directory');
    expect(status).toBe((await runCli('check prod.json')).status);
  },
);

it.each<[string, (text: string) => string]>([
  ['the same cluster', (text) => text],
  ['another bucket', (text) => moved(text).replace('s3://etcd', 's3://other')],
  ['another DNS name', (text) => moved(text).replaceAll('k8s.corp', 'staging.corp')],
])('does not warn of %s', async (_, edit) => {
  expect((await checkWithCopy(edit)).err).not.toContain('backup directory');
});

it('warns of the API name that a renamed copy has kept, and keeps the exit status', async () => {
  await runCli('edit prod.json --set cluster.clusterName=shop-prd -o named.json');
  const copied = await runCli('edit named.json --do "replace from=prd to=stg" -o staging.json');
  expect(copied.out + copied.err).toContain('The backup target does not contain “prd”');
  const { status, err } = await runCli('check named.json staging.json');
  expect(err).toContain(
    'named.json and staging.json look like two different clusters, but both use k8s.corp.example.',
  );
  expect(status).toBe((await runCli('check prod.json')).status);
});

it('warns once of what several clusters share, and names them all', async () => {
  const files = ['a', 'b', 'c', 'd'].map((name) => `shop-${name}.json`);
  for (const file of files)
    await runCli(`edit prod.json --set cluster.clusterName=${file.slice(0, 6)} -o ${file}`);
  const { err } = await runCli(`check ${files.join(' ')}`);
  expect(err.trim().split('\n')).toEqual([
    expect.stringContaining(
      'shop-a.json, shop-b.json, shop-c.json and shop-d.json all use k8s.corp.example',
    ),
  ]);
});
