import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import type { Topology } from '../../design/model/topology.ts';
import { buildBundle } from '../bundle.ts';

function inventoryLinesOf(document: Topology): string[] {
  const { files } = buildBundle(document, { language: 'en' });
  const content = files.find(({ path }) => path === 'inventory.txt')?.content ?? '';
  return content.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
}

const design = topology().stacked(1).loadBalancers(1);

it('omits columns that are empty for all hosts', () => {
  expect(inventoryLinesOf(design.build())).toEqual([
    'name      address    interface  zone  roles',
    'master-1  10.0.0.11  eth0       -     master,etcd',
    'lb-1      10.0.0.12  eth0       -     haproxy',
  ]);
});

it('lists the known hardware of hosts', () => {
  const document = design
    .with(({ hosts: [first] }) => {
      if (first) Object.assign(first, { cpus: 4, memoryGiB: 7.5, etcdDisk: 'dedicated' });
    })
    .build();
  expect(inventoryLinesOf(document).map((line) => line.split(/ +/).slice(4))).toEqual([
    ['roles', 'cpus', 'memory-gib', 'etcd-disk'],
    ['master,etcd', '4', '7.5', 'dedicated'],
    ['haproxy', '-', '-', '-'],
  ]);
});
