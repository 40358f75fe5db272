import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topology } from '../../testing/topology-builder.ts';
import { designTable } from './design-table.ts';

it.each([
  [2, 1],
  [1, 2],
])('joins two cards once if %i of two masters have a member, in %i rows', (shared, count) => {
  const design = topology().controlPlanes(2).externalEtcd(3).build();
  const members = design.components.filter(({ kind }) => kind === 'etcd').slice(0, shared);
  for (const [at, member] of members.entries()) member.host = `host-m${at + 1}`;
  const hosts = design.hosts.filter(({ id }) => design.components.some(({ host }) => host === id));
  const { rows, links } = designTable(indexTopology({ ...design, hosts }), { language: 'en' });
  expect(rows).toHaveLength(count);
  const pairs = links.map(({ from, to }) => `${from.id} ${to.id}`);
  expect(pairs).toEqual([...new Set(pairs)]);
});
