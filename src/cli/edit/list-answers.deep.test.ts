import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topologySchema } from '../../design/model/topology.ts';
import { isUnknown } from '../../design/model/provenance/unknown-facts.ts';
import { importFiles } from '../../testing/imports/imported.ts';
import { designFromPastedHosts, hostsAsLines } from '../../testing/edits/pasted-rows.ts';
import { placementUnknowns } from '../../verdict/statement/place-facts.ts';
import { workInEmptyFolder, runCli } from '../testing/run-here.ts';

workInEmptyFolder();

let count = 0;
async function startFrom(text: string, ...ids: string[]) {
  const file = `${(count += 1)}.json`;
  writeFileSync('list', text);
  const run = await runCli([`edit ${file} --start list`, ...ids].join(' --apply '));
  const design = existsSync(file)
    ? topologySchema.parse(JSON.parse(readFileSync(file, 'utf8')))
    : undefined;
  return { ...run, design: design! };
}

const spanish = `Nombre;Función;IP;CPD;Password
srv1;Maestro;10.0.0.1;Madrid;hunter2
srv2;Maestro;10.0.0.2;Toledo;hunter2
srv3;Copia;10.0.0.3;Madrid;hunter2
k8s-api;Flotante;10.0.0.9;;`;

it('prints the columns, words and free addresses of a list without known roles', async () => {
  const { err } = await startFrom(spanish, 'list:2=role');
  expect(err).toMatch(/list:4=unused +CPD.*list:role:Maestro=\?.*10\.0\.0\.9/s);
  expect(err).not.toContain('hunter2');
});

it('takes the answers in any order', async () => {
  const ids = ['api:10.0.0.9', 'role:Maestro=master', 'role:Copia=skip', 'CPD=zone', '2=role'];
  const { design } = await startFrom(spanish, ...ids.map((id) => `list:${id}`));
  expect(hostsAsLines(design)).toEqual([
    'srv1 10.0.0.1 control-plane etcd Madrid',
    'srv2 10.0.0.2 control-plane etcd Toledo',
  ]);
  expect(design.endpoints).toMatchObject([{ name: 'k8s-api', address: '10.0.0.9' }]);
  expect(design.checks.leftOut).toBeUndefined();
});

it.each([
  '9=zone',
  '1=planet',
  'role:wizard=master',
  'role:master=wizard',
  'api:10.0.0.1',
  'api:10.0.0.2',
])('refuses list:%s', async (id) => {
  const { err, design } = await startFrom('name,role,ip\na1,master,10.0.0.1', `list:${id}`);
  expect(err).toContain('is not a valid choice for this host list');
  expect(design).toBeUndefined();
});

const inventory = `[cp]\n${[1, 2, 3].map((n) => `s${n} ansible_host=10.0.0.${n}\n`).join('')}
[dc_paris]\ns1\ns2\n[rack_a]\ns1\n[rack_b]\ns2\ns3\n[dc_lyon]\ns3\n[all:vars]\nansible_user=ops\n`;

it('asks about the other groups of an inventory, until one answer settles all', async () => {
  const { topology: imported } = await importFiles({ 'hosts.ini': inventory });
  expect(placementUnknowns(indexTopology(imported))).toContainEqual({
    fact: 'column',
    column: 'groups',
  });
  expect(isUnknown((await startFrom(inventory, 'list:no-location')).design, 'column')).toBe(false);
});

it.each(['list:groups=zone', 'column:groups:zone'])('makes sites of groups with %s', async (id) => {
  const { design } = await startFrom(inventory, id);
  expect(hostsAsLines(design).map((line) => line.split('_')[1])).toEqual([
    'paris',
    'paris',
    'lyon',
  ]);
  expect(design.cluster.sshUser).toBe('ops');
});

const kubespray = `${inventory.replace('cp', 'kube_control_plane')}kube_vip_address=10.0.0.9
[etcd]\ns1\ns2\ns3\n[kube_node]\ns3\n`;

it('keeps what the installer of an inventory implies, also in the paste dialog', async () => {
  const { design: imported } = await startFrom(kubespray);
  const { design } = await startFrom(kubespray, 'list:groups=zone', 'list:api:10.0.0.9');
  for (const each of [design, designFromPastedHosts(kubespray, undefined, { api: '10.0.0.9' })]) {
    expect(each.cluster).toEqual({ ...imported.cluster, installer: 'kubespray' });
    expect(each.etcdClusters).toEqual(imported.etcdClusters);
    expect([isUnknown(each, 'pod-network'), isUnknown(each, 'endpoint')]).toEqual([true, false]);
    expect(each.checks.leftOut).toBeUndefined();
  }
});

it('finds no second config in a hosts file', async () => {
  const text = '127.0.0.1 localhost\n10.0.0.1 cp1\n10.0.0.2 cp2\n10.0.0.3 cp3\n';
  expect((await startFrom(text, 'list:confirm')).design.checks.leftOut).toBeUndefined();
});

it('names another way for an inventory that is no list', async () => {
  const text = `${kubespray}[all:vars]\nkube_version=v1.31.4`;
  expect((await startFrom(text, 'list:api:10.0.0.9')).err).toContain('endpoint kind=');
});

const twoClusters = `name,Env,role,ip
a1,PROD,master,10.0.0.1\na2,PROD,Chef,10.0.0.2\nb1,TEST,master,10.0.1.1\napi,PROD,VIP,10.0.0.9`;

it('names the clusters of a list, and does not merge them silently', async () => {
  const { err } = await startFrom(twoClusters, 'list:role:Chef=master');
  expect(err).toMatch(/Env:PROD, Env:TEST.*list:role:Env:TEST=\?/s);
  expect(err).not.toContain('list:2=unused');
  const { topology } = await importFiles({ 'hosts.csv': twoClusters });
  for (const { checks } of [topology, designFromPastedHosts(twoClusters)])
    expect(checks.leftOut).toContainEqual(expect.objectContaining({ about: 'Env:TEST' }));
});

it.each([
  [['role:Env:TEST=skip'], 'a1,a2'],
  [['role:Env:PROD=skip'], 'b1'],
  [['role:Env:PROD=use', 'role:Env:TEST=use'], 'a1,a2,b1'],
  [['2=unused'], 'a1,a2,b1'],
])('chooses among the clusters with %j', async (ids, names) => {
  const all = [...ids, 'role:Chef=master'].map((id) => `list:${id}`);
  const { design } = await startFrom(twoClusters, ...all);
  expect(design.hosts.map(({ name }) => name).join()).toBe(names);
  expect(design.checks.leftOut?.filter(({ kind }) => kind === 'clusters') ?? []).toEqual([]);
});

it('asks about the words as the list writes them', async () => {
  const text = 'name,role,ip,Wo\na1,Server,10.0.0.1,x\nb1,storage,10.0.0.2,y';
  const { out, design } = await startFrom(
    text,
    'list:role:Server=skip',
    'list:role:storage=master',
  );
  expect(out).toMatch(/Server, storage\n.*kube-vip, external-lb/s);
  expect(design.hosts).toMatchObject([{ name: 'b1' }]);
});

it('calls a role a guess until it is confirmed', async () => {
  const text = 'name,role,ip\na1,"k8s,control-plane",10.0.0.1';
  expect((await startFrom(text)).out).toMatch(/^Not confirmed[^]*guessed the role of a1/m);
  expect((await startFrom(text, 'confirm')).out).not.toContain('Not confirmed');
});

it('does not miss the zones that a table of nodes has', async () => {
  const text = 'NAME STATUS ROLES AGE VERSION ZONE\nm1 Ready master 1d v1.34.1 a';
  expect((await startFrom(text)).out).toContain('does not include details such as host sizes');
});

const tableUnder = (heading: string, head: string, ...rows: string[]): string =>
  `## ${heading}\n| Server | IP | ${head} |\n|---|---|---|\n${rows.map((row) => `| ${row} |\n`).join('')}\n`;

const rotterdam = (role: string): string =>
  `## Rotterdam\n| IP | Role | Server |\n|---|---|---|\n| 10.0.0.3 | ${role} | fern |\n`;

it.each([
  ['master', []],
  ['brain', ['list:role:brain=master', 'list:heading=zone']],
])('keeps the headings of tables with different columns (%s)', async (role, ids) => {
  const rows = [`tulip | 10.0.0.1 | ${role}`, `oak | 10.0.0.2 | ${role}`];
  const page = tableUnder('Amsterdam', 'Role', ...rows) + rotterdam(role);
  expect(hostsAsLines((await startFrom(page, ...ids)).design)).toEqual([
    'fern 10.0.0.3 control-plane etcd Rotterdam',
    'oak 10.0.0.2 control-plane etcd Amsterdam',
    'tulip 10.0.0.1 control-plane etcd Amsterdam',
  ]);
});

it.each([
  ['Amsterdam', ['heading']],
  ['Masters', []],
])('asks whether the heading “%s” above all masters is a location', async (heading, columns) => {
  const rows = [4, 5, 6].map((n) => `m${n} | 10.0.0.${n} | master`);
  const { design } = await startFrom(tableUnder(heading, 'Role', ...rows) + rotterdam('worker'));
  const { leftOut = [] } = design.checks;
  expect(leftOut.flatMap(({ kind, about }) => (kind === 'column' ? about : []))).toEqual(columns);
});

it.each([
  ['a table', 'name,ip\nfra-cp1,10.0.0.1\nfra-cp2,10.0.0.2\nber-cp3,10.0.0.3\nk8s-vip,10.0.0.9'],
  ['a hosts file', '10.0.0.1 fra-cp1\n10.0.0.2 fra-cp2\n10.0.0.3 ber-cp3\n10.0.0.9 k8s-vip\n'],
])('takes the zones from a part of the names in %s', async (_, text) => {
  const { design } = await startFrom(text, 'list:name:1=zone');
  expect(hostsAsLines(design)).toEqual([
    'ber-cp3 10.0.0.3 control-plane etcd ber',
    'fra-cp1 10.0.0.1 control-plane etcd fra',
    'fra-cp2 10.0.0.2 control-plane etcd fra',
  ]);
  expect(design.failureDomains).toHaveLength(2);
  expect((await startFrom(text)).design.failureDomains).toEqual([]);
  expect((await startFrom(text, 'list:name:3=zone')).err).toContain('is not a valid choice');
});

it('says that an answer for a list needs a new design', async () => {
  await startFrom('name,role\ncp1,master');
  const { err } = await runCli(`edit ${count}.json --apply list:no-location`);
  expect(err).toContain('only when you create a new design from the host list');
});

it('keeps the cells of an unknown column in every table', async () => {
  const page =
    tableUnder('Masters', 'Box', 'cp1 | 10.0.0.1 | big', 'cp2 | 10.0.0.2 | small') +
    tableUnder('Workers', 'Box', 'worker1 | 10.0.0.3 | big');
  const { design } = await startFrom(page, 'list:Box=hypervisor');
  expect(hostsAsLines(design)).toContain('worker1 10.0.0.3 worker big');
});

it('keeps two columns with one header, and takes no address for a heading', async () => {
  const table = (site: string, ...names: string[]): string =>
    `**${site}**\nVIP: 10.9.0.1\n| Name | Role | Note | Note |\n|-|-|-|-|\n${names.map((name) => `| ${name} | master | new | ${site}1 |\n`).join('')}\n`;
  const { design } = await startFrom(
    table('Oslo', 'a1', 'a2') + table('Bergen', 'b1'),
    'list:5=rack',
  );
  expect(
    design.failureDomains
      .map(({ name }) => name)
      .toSorted()
      .join(),
  ).toBe('Bergen,Bergen1,Oslo,Oslo1');
});

const threeMasters = (prefix: string, subnet: number): string[] =>
  ['fra', 'muc', 'ber'].map(
    (zone, at) => `${prefix}-cp${at},master+etcd,10.0.${subnet}.${at + 1},${zone},4`,
  );

it('asks whether masters that differ by a part of their names are one cluster', async () => {
  const rows = [...threeMasters('prd', 0), ...threeMasters('tst', 1)];
  const list = ['name,role,address,zone,CPU', ...rows, 'api,kube-vip,10.0.0.9,,'].join('\n');
  expect((await startFrom(list, 'list:no-location')).out).toContain('belong to one cluster');
  expect((await startFrom(list, 'list:name:1=zone')).out).not.toContain('belong to one cluster');
});

it('prints the verdict first, and no help on lists if nothing is in doubt', async () => {
  const { out } = await startFrom(
    ['name,role,address,zone,Disks', ...threeMasters('prd', 0)].join('\n'),
  );
  expect(out.split('\n\n')[1]).toMatch(/^Verdict/);
  expect(out).toContain('Disks');
  expect(out).not.toContain('list:1=');
});

it('words the open question once, besides the condition of the verdict', async () => {
  const front = ['lb1,lb,10.0.0.7,fra,4', 'lb2,lb,10.0.0.8,muc,4', 'api,vip,10.0.0.9,,'];
  const { out } = await startFrom(
    ['name,role,address,zone,CPU', ...threeMasters('prd', 0), ...front].join('\n'),
  );
  expect(out.match(/^Do fra and muc|network of/gm)).toEqual(['Do fra and muc']);
  expect(out).toContain('--apply subnet:');
});

it('names the cluster that it read, and prints the IDs for the other one', async () => {
  const rows = ['tst', 'prd'].flatMap((env, at) =>
    threeMasters(env, at).map((row) => `${row},${env}`),
  );
  const { out } = await startFrom(['name,role,address,zone,CPU,env', ...rows].join('\n'));
  expect(out).toMatch(/Only the first one was read \(masters: tst-cp0/);
  expect(out).toContain('list:role:env:prd=');
});

it('prints a move once if it is the fix of two problems and the next step', async () => {
  const { out } = await runCli('edit two.json --start bad-two-zones-2-1');
  expect(out.match(/move master-\d to a new zone/gi)).toHaveLength(1);
  expect(out).toContain('[etcd/two-zones]');
});
