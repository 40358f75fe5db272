import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { renderMessage } from '../design/model/message.ts';
import { topology } from '../testing/topology-builder.ts';
import { printTableView } from './table-views.ts';

it('names a host whose address is missing from the firewall table', () => {
  let design = topology().stacked(3).workers(2).build();
  const print = (format: 'csv' | 'markdown') =>
    printTableView(indexTopology(design), 'connections', {
      language: 'en',
      format,
      hasAddresses: true,
    });
  expect(print('csv').warnings).toEqual([]);
  const worker = design.hosts.at(-1)!;
  design = { ...design, hosts: design.hosts.with(-1, { ...worker, addresses: [] }) };
  const [warning] = print('csv').warnings;
  expect(renderMessage(warning!, 'en')).toContain(`no address for ${worker.name}`);
  expect(print('markdown').text).toContain(`no address for ${worker.name}`);
});

it('has a row for the hypervisor whose loss takes a service down, and says who is affected', () => {
  const design = topology().stacked(3).build();
  design.failureDomains = [{ id: 'esx', name: 'esx-9', kind: 'hypervisor' }];
  for (const name of ['db-1', 'db-2'])
    design.hosts.push({
      id: name,
      name,
      addresses: [],
      interface: 'eth0',
      failureDomain: 'esx',
      services: ['Database'],
    });
  design.network.services = [{ name: 'Database', from: ['masters 5432'] }];
  const print = (view: 'failures' | 'services'): string =>
    printTableView(indexTopology(design), view, {
      language: 'en',
      format: 'csv',
      hasAddresses: true,
    }).text;
  expect(print('failures')).toMatch(/esx-9.*Database/);
  expect(print('services')).toContain('This affects all masters.');
});
