import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { importedAndPasted } from '../../testing/imports/both-builders.ts';

const listOf = (...rows: string[]): string =>
  `name,ip,role\n${rows.map((row, at) => row.replace(',', `,10.0.0.${11 + at},"`)).join('"\n')}"\n`;
const namesOf = (hosts: readonly string[]) => hosts.map((each) => each.split(' ')[0]);

describe('a role cell with further words', () => {
  it.each([
    'Control+Worker',
    'Control/Worker',
    'Control Worker',
    'Control node',
    'Control + Ingress',
    'Control plane with ingress',
    'Mgmt + Worker',
    'Quorum node',
    'Server+Agent',
    'VIP, etcd',
    'Worker (also master)',
    'HAProxy (also master)',
    'HAProxy (also CP)',
    'HAProxy (etcd witness)',
    'worker, monitoring',
    'HAProxy (port 6443)',
    'MySQL master',
    '控制+计算节点',
    '工作节点（兼 etcd）',
  ])('marks the row as a guess: %s', async (cell) => {
    const text = listOf(`tower,${cell}`, 'mini-a,Control Plane', 'mini-b,Control Plane');
    for (const { leftOut } of await importedAndPasted(text))
      expect(leftOut).toEqual(['guessed-role tower']);
  });

  it.each([
    'worker (GPU)',
    'bastion',
    'Load balancer (HAProxy)',
    'HAProxy (backup)',
    'etcd (embedded)',
  ])('raises no doubt: %s', async (cell) => {
    const text = listOf('m1,master', 'e1,etcd', `tower,${cell}`);
    for (const { leftOut } of await importedAndPasted(text)) expect(leftOut).toEqual([]);
  });

  it.each(['master, etcd, ntp', 'master, etcd, monitoring'])(
    'keeps both roles: %s',
    async (cell) => {
      const text = listOf('master1,primary master', `master2,${cell}`, 'etcd1,etcd');
      for (const { masters, members } of await importedAndPasted(text)) {
        expect(namesOf(masters)).toEqual(['master1', 'master2']);
        expect(namesOf(members).toSorted()).toEqual(['etcd1', 'master2']);
      }
    },
  );

  it('names a row whose cell has no clear role, even if the name suggests one', async () => {
    for (const { leftOut } of await importedAndPasted(
      listOf('m1,master', 'lb9,vip, ingress, master'),
    ))
      expect(leftOut.join()).toContain('lb9');
  });

  it('never loses a master or an etcd member in silence', () => {
    const wanted = fc.constantFrom(
      ...['master', 'Control', 'Control Plane', 'control node', 'CP', '主节点', '控制'].map(
        (word) => ({ word, list: 'masters' }) as const,
      ),
      ...['etcd', 'etcd member', 'etcd witness'].map(
        (word) => ({ word, list: 'members' }) as const,
      ),
    );
    const other = fc.constantFrom<string>(
      'worker',
      'Agent',
      'master',
      'etcd',
      'ntp',
      'ingress',
      'haproxy',
      'vip',
      'wiki',
      '监控',
      '工作节点',
    );
    const cells = fc.oneof(
      fc
        .tuple(
          fc.uniqueArray(other, { minLength: 1, maxLength: 3 }),
          fc.nat(3),
          fc.constantFrom('+', ' / ', ', ', ' and ', '、', '，'),
        )
        .map(
          ([others, at, mark]) =>
            (word: string) =>
              others.toSpliced(at, 0, word).join(mark),
        ),
      other.map((each) => (word: string) => `${word} (${each})`),
      fc.constantFrom('worker', 'master', 'etcd', 'haproxy').chain((first) =>
        fc.constantFrom(
          (word: string) => `${first} (also ${word})`,
          (word: string) => `${first} with ${word}`,
        ),
      ),
    );
    const names = fc.constantFrom('tower', 'node9', 'master9', 'etcd9', 'lb9');
    return fc.assert(
      fc.property(wanted, cells, names, async ({ word, list }, cellWith, name) => {
        const text = listOf('m1,master', 'e1,etcd', `${name},${cellWith(word)}`);
        for (const design of await importedAndPasted(text)) {
          // Each entry has the row's name or its address.
          expect([...design[list], ...design.leftOut].join()).toMatch(
            new RegExp(`${name}|10.0.0.13`),
          );
        }
      }),
      { numRuns: 60 },
    );
  });
});

describe('a line that is no host', () => {
  const hosts =
    '## Hosts\n\n- cp1: 10.0.0.11\n- cp2: 10.0.0.12\n- cp3: 10.0.0.13\n- VIP: 10.0.0.10\n';

  it.each([
    '## To do\n\n- etcd needs snapshots\n- master upgrade pending\n',
    '## How a request travels\n\n1. kubectl calls the VIP\n2. HAProxy picks a master\n3. etcd stores the change\n',
  ])('is a sentence below the hosts: %j', async (steps) => {
    for (const { topology, leftOut } of await importedAndPasted(`${hosts}\n${steps}`)) {
      expect(topology.hosts.map(({ name }) => name)).toEqual(['cp1', 'cp2', 'cp3']);
      expect(topology.failureDomains).toEqual([]);
      expect(leftOut).toContain('guessed-line 10');
    }
  });

  it('is never a line under the heading of a role', async () => {
    const text = 'Masters:\n- cp1 10.0.0.11\n- cp2 10.0.0.12\n- tower old desktop\n';
    for (const { masters } of await importedAndPasted(text))
      expect(namesOf(masters)).toEqual(['cp1', 'cp2', 'tower']);
  });

  it('is a row of units', async () => {
    const text = 'name,address,role,cpu,memory\n,,,cores,GB\ncp-1,10.0.0.11,master,4,8\n';
    for (const design of await importedAndPasted(text))
      expect(design).toMatchObject({ masters: ['cp-1 10.0.0.11'], leftOut: [] });
  });
});
