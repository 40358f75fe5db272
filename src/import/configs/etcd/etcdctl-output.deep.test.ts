import { expect, it } from 'vitest';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { etcdctlReader } from './etcdctl-output.ts';

const member = (name: string, last: number) => ({ names: [name], addresses: [`10.0.0.${last}`] });

it.each([
  [
    'lines',
    `8e9e05c52164694d, started, m1, https://10.0.0.11:2380, https://10.0.0.11:2379, false
91bc3c398fb3c146, started, m2, https://10.0.0.12:2380, https://10.0.0.12:2379, true`,
  ],
  [
    'a table',
    `+------------------+---------+------+------------------------+------------------------+------------+
|        ID        | STATUS  | NAME |       PEER ADDRS       |      CLIENT ADDRS      | IS LEARNER |
+------------------+---------+------+------------------------+------------------------+------------+
| 8e9e05c52164694d | started | m1   | https://10.0.0.11:2380 | https://10.0.0.11:2379 |      false |
| 91bc3c398fb3c146 | started | m2   | https://10.0.0.12:2380 | https://10.0.0.12:2379 |       true |
+------------------+---------+------+------------------------+------------------------+------------+`,
  ],
])('reads a member list printed as %s', (_how, text) => {
  expect(readConfig(etcdctlReader, text).of('etcd')).toMatchObject([
    { members: [member('m1', 11), { ...member('m2', 12), learner: true }], settings: {} },
  ]);
});

it('reads the status of endpoints, with the version and the learners', () => {
  const { of } = readConfig(
    etcdctlReader,
    `https://10.0.0.11:2379, 8e9e05c52164694d, 3.6.5, 3.6.0, 20 kB, 16 kB, 20%, 0 B, true, false, 2, 9, 9, , , false
https://[fd00::12]:2379, 91bc3c398fb3c146, 3.6.5, 3.6.0, 20 kB, 16 kB, 20%, 0 B, false, true, 2, 9, 9, , , false`,
  );
  expect(of('etcd')).toMatchObject([
    {
      members: [
        { names: [], addresses: ['10.0.0.11'] },
        { names: [], addresses: ['fd00::12'], learner: true },
      ],
      settings: { version: '3.6.5' },
    },
  ]);
});

it('asks for the whole list if the output has only the own member', () => {
  const text = '127.0.0.1:2379, 8e9e05c52164694d, 3.5.9, 20 kB, true, false, 2, 9, 9, ';
  expect(() => readConfig(etcdctlReader, text)).toThrow(/member list/);
});

it.each(['a, b, c', '| m1 | master | 10.0.0.1 |', 'server m1 10.0.0.1:6443 check'])(
  'does not take %j for the output of etcdctl',
  (text) => {
    expect(etcdctlReader.canRead(text, 'file')).toBe(false);
  },
);
