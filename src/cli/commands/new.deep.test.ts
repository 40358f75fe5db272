import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

describe('--hosts', () => {
  const plain = `name,address,zone,role
lb-1,10.0.0.11,a,lb
lb-2,10.0.0.12,b,lb
cp-1,10.0.0.21,a,master+etcd
cp-2,10.0.0.22,b,master+etcd
cp-3,10.0.0.23,c,master+etcd
`;
  const answer = 'list:role:Maestro=master+etcd';
  const read = (file: string): string => readFileSync(file, 'utf8');
  beforeAll(() => {
    writeFileSync('hosts.csv', plain);
    writeFileSync('unclear.csv', plain.replaceAll('master+etcd', 'Maestro'));
  });

  it.each([
    ['a.topology.yaml', 'hosts.csv'],
    ['a.json', 'hosts.csv --apply load-balancers:yes --set cluster.clusterName=prod'],
    ['a.yml', `unclear.csv --apply ${answer} --set cluster.installer=k3s`],
  ])('writes to %s what edit --start writes, and says the same', async (file, rest) => {
    const edited = await runCli(`edit edited/${file} --start ${rest}`);
    const created = await runCli(`new -o ${file} --hosts ${rest}`);
    expect(created).toMatchObject({ status: 0, out: edited.out.replaceAll('edited/', '') });
    expect(read(file)).toBe(read(`edited/${file}`));
  });

  it('prints only the design without -o, also for a list on standard input', async () => {
    const { out, err } = await runCli('new --hosts -', {
      readStandardInput: async () => Buffer.from(plain),
    });
    expect(JSON.parse(out).hosts).toHaveLength(5);
    expect(err).toMatch(
      /^New design: [^]*\nVerdict[^]* quorate new --hosts - --apply load-balancers:yes\n/,
    );
  });

  it('replaces a file only with --force', async () => {
    await runCli('new --template stacked -o kept.json');
    const before = read('kept.json');
    const line = 'new --hosts hosts.csv -o kept.json';
    expect(await runCli(line)).toMatchObject({ status: 2, out: '' });
    expect(read('kept.json')).toBe(before);
    const { out } = await runCli(`${line} --force --format json`);
    expect(JSON.parse(out)).toMatchObject({ files: ['kept.json'], apiDown: false });
    expect(read('kept.json')).toContain('cp-3');
  });

  it.each(['en', 'zh'])('prints commands for its answers that work in %s', async (language) => {
    const line = `new --hosts unclear.csv -o "my ${language}.yaml" --language ${language}`;
    const [again = ''] = /(?<=quorate )new .* --apply ID .*/.exec((await runCli(line)).out) ?? [];
    const { status, out } = await runCli(again.replace('ID', answer));
    const [edit = ''] = /(?<=quorate )edit .*:yes/.exec(out) ?? [];
    expect([status, (await runCli(edit)).status]).toEqual([0, 0]);
    expect(read(`my ${language}.yaml`)).toMatch(/kind: control-plane[^]*kind: vip/);
  });

  it.each([
    ['hosts.csv', 'use --hosts hosts.csv'],
    ['hosts.csv -o no.json', 'use --hosts hosts.csv'],
    ['--hosts hosts.csv no.json', 'use -o no.json'],
    ['--hosts stacked -o no.json', 'stacked cannot be read'],
    ['--hosts hosts.csv --template stacked -o no.json', 'not both'],
    ['--template stacked --apply next -o no.json', 'only with --hosts'],
    ['--hosts hosts.csv --apply list:9=zone -o no.json', 'is not a valid choice'],
  ])('refuses new %s', async (rest, reason) => {
    const { status, err } = await runCli(`new ${rest}`);
    expect([status, err, existsSync('no.json')]).toEqual([
      2,
      expect.stringContaining(reason),
      false,
    ]);
  });

  it('is named by the commands that cannot save into a list', async () => {
    expect((await runCli('edit hosts.csv --vip 10.0.0.10')).err).toContain('new --hosts');
  });
});
