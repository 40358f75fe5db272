import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { topologySchema } from '../../design/model/topology.ts';
import { haproxyFile, keepalivedFile } from '../../testing/imports/imported.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const designIn = (file: string) => topologySchema.parse(JSON.parse(readFileSync(file, 'utf8')));
const checkResultOf = async (file: string): Promise<{ colour: string; verdict: string }> =>
  JSON.parse((await runCli(`check ${file} --format json`)).out);

async function importText(file: string, text: string) {
  writeFileSync(file, text);
  return runCli(`import ${file} -o ${file}.json --force`);
}

describe('a list', () => {
  it.each(['confirm', 'list:confirm', 'left-out:dismiss'])(
    'with guessed masters is amber until %s',
    async (id) => {
      const rows = [
        'oak,master+etcd,10.0.0.1',
        'elm,,10.0.0.2',
        'ash,,10.0.0.3',
        'api,kube-vip,10.0.0.9',
      ];
      await importText('guessed.csv', ['name,role,ip', ...rows].join('\n'));
      expect((await checkResultOf('guessed.csv.json')).colour).toBe('amber');
      await runCli(`edit guessed.csv.json --apply ${id}`);
      expect((await checkResultOf('guessed.csv.json')).colour).toBe('green');
    },
  );

  it.each([
    ['apiserver', 2, ['guessed-line', 'row', 'address']],
    ['master-3', 3, ['guessed-cluster']],
  ])('with a second table that has %s has %i masters', async (name, count, kinds) => {
    const first =
      '| Name | Role | IP |\n|-|-|-|\n| m1 | master | 10.0.0.1 |\n| m2 | master | 10.0.0.2 |';
    const second = `| Name | IP |\n|-|-|\n| ${name} | 10.0.0.3 |`;
    await importText(`${name}.md`, `## Graz\n\n${first}\n\n## Linz\n\n${second}\n`);
    const { components, checks } = designIn(`${name}.md.json`);
    expect(components.filter(({ kind }) => kind === 'control-plane')).toHaveLength(count);
    expect(new Set(checks.leftOut?.map(({ kind }) => kind))).toEqual(new Set(kinds));
  });

  it('reports a name that no host can have, and stays complete', async () => {
    const { out, err } = await importText('names.csv', 'name,role,ip\n北京甲,master,10.0.0.1');
    expect(out + err).toContain('Quorate renamed 北京甲');
    expect(designIn('names.csv.json').checks.leftOut).toBeUndefined();
  });
});

describe('a check script with a weight', () => {
  const stops = 'pidof haproxy || systemctl stop keepalived';
  let count = 0;

  /** Imports two load balancers. Returns their folder, and the design file. */
  async function importPair(script: string | undefined, more: string, check = 'weight -20') {
    const folder = `pair-${(count += 1)}`;
    for (const [host, priority] of Object.entries({ lb1: '110', lb2: '100' })) {
      mkdirSync(`${folder}/${host}`, { recursive: true });
      const command = `"/etc/keepalived/alive.sh"\n  ${check}`;
      const config = keepalivedFile({ priority, more, script: command });
      writeFileSync(`${folder}/${host}/keepalived.conf`, config);
      writeFileSync(`${folder}/${host}/haproxy.cfg`, haproxyFile());
      if (script) writeFileSync(`${folder}/${host}/alive.sh`, `#!/bin/sh\n${script}\n`);
    }
    await runCli(`import ${folder} -o ${folder}.json`);
    return [folder, `${folder}.json`] as const;
  }

  it.each([
    ['stops keepalived', stops, 'weight -20', 'amber'],
    ['only fails', 'pidof haproxy', 'weight -20', 'red'],
    ['may not stop keepalived', stops, 'weight -20\n  user nobody', 'red'],
  ])('and nopreempt that %s', async (_, script, check, colour) => {
    const [, file] = await importPair(script, 'nopreempt', check);
    expect((await checkResultOf(file)).colour).toBe(colour);
  });

  it.each([
    ['stops', 'load-balancer', 0, 'amber'],
    ['yes', 'load-balancer', -20, 'red'],
    ['no', 'none', -20, 'red'],
  ])('that was not read takes the answer %s', async (key, check, checkWeight, colour) => {
    const [, file] = await importPair(undefined, 'nopreempt');
    expect((await checkResultOf(file)).verdict).toMatch(
      /unless the .* health check stops keepalived/,
    );
    await runCli(`edit ${file} --apply health-check:${designIn(file).endpoints[0]?.id}:${key}`);
    expect(designIn(file).endpoints[0]).toMatchObject({ check, checkWeight });
    expect((await checkResultOf(file)).colour).toBe(colour);
  });

  it('that stops keepalived keeps a weight that moves the VIP', async () => {
    const [, file] = await importPair(stops, '');
    expect(designIn(file).endpoints[0]).toMatchObject({ checkWeight: -20 });
  });

  it('that stops keepalived is no drift, whether or not the design has the weight', async () => {
    const [folder, file] = await importPair(stops, 'nopreempt');
    const design = designIn(file);
    const endpoints = design.endpoints.map((each) => ({ ...each, checkWeight: -20 }));
    writeFileSync('older.json', JSON.stringify({ ...design, endpoints }));
    for (const stored of [file, 'older.json']) {
      const { out } = await runCli(`diff ${stored} ${folder}`);
      expect(out).not.toMatch(/weight/i);
    }
    const [onlyFailing] = await importPair('pidof haproxy', 'nopreempt');
    expect((await runCli(`diff ${file} ${onlyFailing}`)).out).toMatch(/weight/i);
  });
});
