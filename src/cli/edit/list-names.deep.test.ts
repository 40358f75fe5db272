import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { topologySchema } from '../../design/model/topology.ts';
import { importFiles } from '../../testing/imports/imported.ts';
import { designFromPastedHosts } from '../../testing/edits/pasted-rows.ts';
import { topology } from '../../testing/topology-builder.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

/** A list with one master for each word, such as `cp1`, or `cp1,A` with a cell of `column`. */
const listOf = (masters: string, column = 'zone', role = 'master'): string =>
  `role,ip,name${masters.includes(',') ? `,${column}` : ''}\n${masters
    .split(' ')
    .map((each, at) => `${role},10.0.0.${at + 1},${each}\n`)
    .join('')}`;

function startFrom(text: string, ...ids: string[]) {
  rmSync('d.json', { force: true });
  writeFileSync('list.csv', text);
  return runCli(['edit d.json --start list.csv', ...ids].join(' --apply '));
}

const savedDesign = () => topologySchema.parse(JSON.parse(readFileSync('d.json', 'utf8')));

it.each([
  ['prod-cp1 prod-cp2 test-cp1', true],
  ['K8SPRDM1 K8SPRDM2 K8STSTM1', true],
  ['cp1 cp2 uat-cp1', true],
  ['lab-prod-1 lab-prod-2 lab-dev-1', true],
  ['prod-1,A prod-2,A prod-3,A qa-1,B qa-2,B qa-3,B', true],
  ['shop-cp1 shop-cp2 shop-cp3 erp-cp1 erp-cp2 erp-cp3', true],
  ['shop-cp1,A shop-cp2,A shop-cp3,B erp-cp1,A erp-cp2,B erp-cp3,B', true],
  ['p-cp1 p-cp2 p-cp3 t-cp1 t-cp2 t-cp3', true],
  ['prod-1 prod-2 prod-3', false],
  ['fra-cp-01 fra-cp-02 muc-cp-01 muc-cp-02', true],
  ['cp-a cp-b cp-c', false],
  ['dc1-cp,DC1 dc2-cp,DC2 lab-cp,Lab', false],
  ['fra-1,West fra-2,West fra-3,West ber-1,East ber-2,East ber-3,East', true],
])('asks whether the masters %s are one cluster: %s', async (masters, isAsked) => {
  const { status, out } = await startFrom(`${listOf(masters)}kube-vip,10.0.0.99,api\n`);
  expect([status, out.includes('belong to one cluster')]).toEqual([0, isAsked]);
});

const rke2 = `${listOf('s1 s2 s3', '', 'RKE2 server')}lb,10.0.0.7,lb1\nlb,10.0.0.8,lb2\nvip,10.0.0.9,api\n`;

it.each(['list.csv', 'd.json'])('gives %s the installer of the masters’ role', async (file) => {
  await startFrom(rke2, '"list:role:RKE2 server=master"');
  expect((await runCli(`render ${file} --view connections`)).out).toContain('9345');
  expect(await runCli(`check ${file}`)).toMatchObject({ status: 0 });
});

it.each(['', ',prod'])('asks which to use of RKE2 and k3s, with the cell “%s”', async (cell) => {
  const rows = ['role,name', 'rke2 server,core1', 'rke2 server,core2', 'k3s server,edge1'];
  const list = rows.map((row, at) => row + (at === 0 && cell ? ',cluster' : cell)).join('\n');
  expect((await startFrom(list)).out).toMatch(/^Not confirmed[^]*several clusters/m);
  const { out } = await startFrom(list, 'list:role:installer:k3s=skip');
  expect(out).not.toContain('Not confirmed');
  expect(savedDesign()).toMatchObject({ cluster: { installer: 'rke2' }, hosts: [{}, {}] });
});

it.each(['〃', '""""', 'ditto', '—'])(
  'asks for the zone of a master with the cell %s',
  async (cell) => {
    const { out } = await startFrom(`${listOf(`m1,A m2,${cell} m3,B`)}kube-vip,10.0.0.99,api,\n`);
    expect(out).toContain('This detail is unknown and could not be checked: zone of m2');
  },
);

it('keeps a chosen installer, and takes none from a name', () => {
  const design = topology().stacked(3).build();
  const chosen = { ...design, cluster: { ...design.cluster, installer: 'talos' as const } };
  expect(designFromPastedHosts(rke2, chosen).cluster.installer).toBe('talos');
  expect(designFromPastedHosts('name,ip\nk3s-server-1,10.0.0.1').cluster.installer).toBeUndefined();
});

it('orders numbered locations by their number, and keeps their IDs', async () => {
  const text = listOf('cp1,R10 cp2,R2 cp3,R1', 'rack');
  const imported = await importFiles({ 'list.csv': text });
  for (const { failureDomains } of [imported.topology, designFromPastedHosts(text)])
    expect(failureDomains.map(({ id, name }) => `${name} ${id}`)).toEqual([
      'R1 rack-3',
      'R2 rack-2',
      'R10 rack-1',
    ]);
});
