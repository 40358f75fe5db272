import { expect, it } from 'vitest';
import { importFiles } from '../../../testing/imports/imported.ts';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { hostTableReader } from './host-table.ts';

it('reads hosts with their roles and locations, and the virtual IP', () => {
  const { of } = readConfig(
    hostTableReader,
    `name;role;ip;zone
m1;master, etcd;10.0.0.11;a
lb1;haproxy;10.0.0.5/24;b
api;VIP;10.0.0.100;
nas;storage;10.0.0.9;
f5;F5;10.0.0.8;`,
  );
  expect(of('machine')).toMatchObject([
    {
      at: { line: 2 },
      machine: { names: ['m1'], addresses: ['10.0.0.11'] },
      roles: ['control-plane', 'etcd'],
      zone: 'a',
    },
    { machine: { names: ['lb1'], addresses: ['10.0.0.5'] }, roles: ['load-balancer'], zone: 'b' },
    { machine: { names: ['nas'] }, roles: [], runsNothing: true },
  ]);
  expect(of('virtual-address')).toMatchObject([{ settings: { address: '10.0.0.100' } }]);
  expect(of('cloud-balancer')).toMatchObject([{ name: 'f5', settings: { address: '10.0.0.8' } }]);
});

it.each([
  ['prose', 'The master runs etcd. Its address is 10.0.0.1.'],
  ['names alone', 'name,note\nm1,x\nm2,y'],
  ['haproxy.cfg', 'backend masters\n  server m1 10.0.0.1:6443 check\n  server m2 10.0.0.2:6443'],
  ['YAML', 'nodes:\n  - name: master\n    address: 10.0.0.1'],
])('does not take %s for a table of hosts', (_what, text) => {
  expect(hostTableReader.canRead(text, 'file')).toBe(false);
});

it.each([
  ['#m4,10.0.0.4,master,c', ['row m4']],
  ['# m4,10.0.0.4,master,c', ['row m4']],
  ['m1,10.0.0.1,etcd,b', ['location m1']],
  ['m1,10.0.0.1,etcd,zone_a', []],
])('lists a row that is a comment, or that contradicts another: %s', async (row, listed) => {
  const rows = [1, 2, 3].map((n) => `m${n},10.0.0.${n},master,Zone A\n`).join('');
  const { masters, leftOut } = await importFiles({
    'hosts.csv': `name,ip,role,zone\n${rows}${row}`,
  });
  expect(masters).toHaveLength(3);
  expect(leftOut).toEqual(listed);
});

it.each([
  ['bert,10.0.0.4,', ['empty-role bert']],
  ['node2,10.0.0.4,', ['guessed-role node2']],
  ['cp-2,10.0.0.4,', ['guessed-cluster anna', 'guessed-cluster cp-2', 'guessed-role cp-2']],
  ['bert,10.0.0.4,host', []],
  ['bastion,10.0.0.4,', []],
])('names a host with an empty role, and hopes for no more masters: %s', async (row, listed) => {
  const { unknown, leftOut } = await importFiles({
    'hosts.csv': `name,ip,role\nw1,10.0.0.1,worker\nw2,10.0.0.2,worker\nanna,10.0.0.3,master\n${row}`,
  });
  expect(leftOut.toSorted()).toEqual(listed);
  expect(unknown).not.toContain('masters');
});

it('names a host that is a worker only by the cell above', async () => {
  const { leftOut } = await importFiles({
    'hosts.csv': 'name,ip,role\nanna,10.0.0.1,master\ndora,10.0.0.2,worker\nemil,10.0.0.3,',
  });
  expect(leftOut).toEqual(['guessed-role emil']);
});

it('gives each row its own line, although an earlier row has its name', () => {
  const rows = ['cp-10,master,10.0.0.4', 'cp-1,master,10.0.0.2', 'cp-1,master,10.0.0.3'];
  const read = hostTableReader.read(['name,role,address', ...rows].join('\n'), 'hosts.csv');
  expect(read.ok && read.facts.map(({ at }) => at.line)).toEqual([2, 3, 4]);
});
