import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { topologySchema, type Topology } from '../../design/model/topology.ts';
import { withEnvValues } from '../../import/open/env-values.ts';
import { haproxyFile, keepalivedFile } from '../../testing/imports/imported.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const plain = 'VIP=10.7.0.10\nM1=10.7.0.21\nM2=10.7.0.22\n';

async function importWithEnv(env: string, text: string, files = `lb/${env} lb/*`) {
  mkdirSync('lb', { recursive: true });
  writeFileSync(`lb/${env}`, text);
  writeFileSync('lb/haproxy.cfg', haproxyFile({ servers: ['m1 ${M1}:6443', 'm2 $M2:6443'] }));
  const more = 'authentication {\n auth_type PASS\n auth_pass ${VRRP_PASS}\n }';
  writeFileSync(
    'lb/keepalived.conf',
    keepalivedFile({ address: '${VIP}', ...(text.includes('VRRP') && { more }) }),
  );
  const named = files.replace('lb/*', 'lb/haproxy.cfg lb/keepalived.conf');
  const { out, err } = await runCli(`import ${named} -o d.json --force`);
  const design = readFileSync('d.json', 'utf8');
  const { hosts, endpoints } = topologySchema.parse(JSON.parse(design));
  const addresses = [...endpoints.map((each) => each['address']), ...hosts.map((a) => a.addresses)];
  return { addresses: addresses.flat().join(' '), said: out + err, design };
}

it.each([
  ['.env', plain, undefined],
  ['prod.env', plain, 'lb/* lb/prod.env'],
  ['.env.production', plain, undefined],
  [
    '.env',
    '\uFEFFexport VIP="10.7.0.10" # API\r\n# M1=10.9.9.9\r\nNET=10.7.0\r\nM1=${NET}.21\r\n M2 = \'10.7.0.22\'\r\n',
    undefined,
  ],
])('fills variables from a named %s (%#)', async (env, text, files) => {
  const { addresses, said } = await importWithEnv(env, text, files);
  expect(addresses).toBe('10.7.0.10 10.7.0.21 10.7.0.22');
  expect(said).not.toMatch(/Not confirmed|Skipped/);
});

it.each([
  ['a variable has no value', `${plain}M2=\n`, undefined],
  ['an address is not used', `${plain}MASTER3=10.7.0.23\n`, undefined],
  ['the file only lies in the folder', plain, 'lb'],
])('is incomplete if %s', async (_, text, files) => {
  expect((await importWithEnv('prod.env', text, files)).said).toMatch(/^Not confirmed/m);
});

it('keeps secrets out of the design and its notes', async () => {
  const text = `${plain}VRRP_PASS=hunter2\nDB_URL=pg://me:hunter2@10.7.0.99/db\n`;
  const { said, design } = await importWithEnv('.env', text);
  expect(said + design).not.toMatch(/hunter2|10\.7\.0\.99|Not confirmed/);
});

const expandWithEnvs = (file: string, text: string, ...envs: string[]) =>
  withEnvValues(
    [{ file, text }, ...envs.map((each, at) => ({ file: `${at}.env`, text: each }))],
    () => true,
  )[0]?.text;

it('leaves NGINX and scripts their own variables', () => {
  const env = 'host=x\nM1=10.7.0.21\nN=9\nPORT=1\n';
  const nginx =
    'stream {\n log_format a $host;\n upstream api {\n server ${M1}:6443;\n }\n server {\n listen 6443;\n proxy_pass api;\n }\n}\n';
  expect(expandWithEnvs('nginx.conf', nginx, env)).toBe(nginx.replace('${M1}', '10.7.0.21'));
  const script = '#!/bin/sh\nPORT=6443\nfor N in 1 2; do curl $M1:$PORT/$N \\$M1; done\n';
  expect(expandWithEnvs('check.sh', script, env)).toBe(script.replace('$M1', '10.7.0.21'));
});

it('does not choose between two files', () => {
  expect(expandWithEnvs('a.cfg', '$A $B', 'A=1\nB=2', 'A=1\nB=3')).toBe('1 $B');
});

it('takes the default only of a variable that the named files do not set', () => {
  expect(expandWithEnvs('a.cfg', '${A-1} ${B:-2} ${C-3}', 'A=9\nC=$(nproc --all)')).toBe(
    '9 2 ${C-3}',
  );
});

async function importBalancerPair(named: string) {
  for (const at of [1, 2]) {
    mkdirSync(`all/lb${at}`, { recursive: true });
    writeFileSync(`all/lb${at}/.env`, `${plain}PRIO=1${at}0\n`);
    writeFileSync(
      `all/lb${at}/haproxy.cfg`,
      haproxyFile({ servers: ['m1 "${M1}:6443"', 'm2 "$M2:6443"'] }),
    );
    writeFileSync(
      `all/lb${at}/keepalived.conf`,
      keepalivedFile({ address: '${VIP}', priority: '${PRIO}' }),
    );
  }
  const { out, err } = await runCli(`import all ${named} -o d.json --force`);
  const { components } = JSON.parse(readFileSync('d.json', 'utf8')) as Topology;
  return { out, err, balancers: components.filter(({ kind }) => kind === 'load-balancer') };
}

it('gives each host the values of its own file', async () => {
  const { out, err, balancers } = await importBalancerPair('all/lb2/.env ./all/lb1/.env');
  expect(balancers).toMatchObject([
    { name: 'lb1', priority: 110 },
    { name: 'lb2', priority: 120 },
  ]);
  expect(out + err).not.toMatch(/Not confirmed|Not used/);
  const compared = await runCli('diff d.json all');
  expect(compared).toMatchObject({ status: 2, out: expect.stringContaining('M1 has no value') });
});

it('does not give a host the values of another one, and names the unused file', async () => {
  const { out, err, balancers } = await importBalancerPair('all/lb1/.env');
  expect(balancers).toHaveLength(2);
  expect(out).toMatch(/^Not confirmed.*\n.*lb2\/haproxy.cfg.*M1, M2.*\n.*lb2\/keepalived.conf/m);
  expect(err).toContain('Not used: all/lb2/.env.');
});

it('names unused files although a named one has filled every variable', async () => {
  mkdirSync('all', { recursive: true });
  writeFileSync('all/.env', `${plain}PRIO=100\n`);
  expect((await importBalancerPair('all/.env')).err).toContain(
    'Not used: all/lb1/.env, all/lb2/.env.',
  );
  expect((await runCli('diff d.json all')).out).toContain('No hosts were compared.');
});
