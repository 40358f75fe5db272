import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { designFromPastedHosts, parsePastedTable } from '../../../testing/edits/pasted-rows.ts';
import { importFiles } from '../../../testing/imports/imported.ts';
import { judge } from '../../../verdict/judge/judge.ts';
import { residueOfList } from './list-residue.ts';
import { parseHostList } from './read-list.ts';

describe('a host of an inventory that is named like a load balancer', () => {
  const inventory = (group: string, name: string, more = ''): string =>
    `[masters]\n${[1, 2, 3].map((n) => `cp${n} ansible_host=10.3.0.1${n}\n`).join('')}[${group}]\n${name} ansible_host=10.3.0.5\n${more}`;

  it.each([
    ['infra', 'haproxy-lb'],
    ['web', 'store-lb-1'],
    ['all', 'lb1'],
  ])('in [%s], %s is one, which is marked as a guess', async (group, name) => {
    const text = inventory(group, name);
    expect(await importFiles({ 'hosts.ini': text })).toMatchObject({
      balancers: [`${name} 10.3.0.5`],
      leftOut: [`guessed-balancer ${name}`],
    });
    expect(residueOfList(parseHostList(parsePastedTable(text)))).toEqual([
      { kind: 'guessed-balancer', about: name },
    ]);
  });

  it('is none in the group of another program', async () => {
    expect((await importFiles({ 'hosts.ini': inventory('mysql', 'lb1') })).balancers).toEqual([]);
  });

  it('is left out if a group lists the load balancers', async () => {
    const text = inventory('infra', 'lb1', '[lb]\nfront ansible_host=10.3.0.6\n');
    const { balancers, leftOut } = await importFiles({ 'hosts.ini': text });
    expect(balancers).toEqual(['front 10.3.0.6']);
    expect(leftOut).toHaveLength(1);
  });
});

it.each([
  ['green', 'k3s server、embedded etcd', 'k3s server'],
  ['amber', 'master (Paris)', 'master (Lyon)'],
  ['amber', 'shares a server with the control plane', 'stands alone in the basement'],
])('the verdict is %s with an unused column that says “%s”', (colour, twice, once) => {
  const rows = [twice, twice, once].map((cell, n) => `cp${n},10.3.0.1${n},master+etcd,${cell}\n`);
  const design = designFromPastedHosts(
    `name,address,role,Details\nvip,10.3.0.9,kube-vip,\n${rows.join('')}`,
  );
  expect(judge(indexTopology(design)).colour).toBe(colour);
});
