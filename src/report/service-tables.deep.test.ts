import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templateById } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
import type { ServiceEntry } from '../design/services/services.ts';
import { markPlaceholders } from '../testing/designs/placeholders.ts';
import { topology } from '../testing/topology-builder.ts';
import { connectionCsv, connectionTable } from './connection-table.ts';
import { designSummaryPage } from './design-summary-page.ts';
import { designPageFile } from './page-file.ts';
import { designReviewMarkdown, designReviewPage } from './review-report.ts';
import { tableViewIds, type TableViewId } from './table-view-names.ts';
import { printTableView, type TableOptions } from './table-views.ts';

/** A master in each of three zones, which have the subnets 10.1.0.0/24 to 10.3.0.0/24. */
function designWith(...services: ServiceEntry[]): Topology {
  const design = topology().zones(3).stacked(3).build();
  design.hosts.forEach((host, at) => (host.addresses = [`10.${at + 1}.0.11`]));
  design.network.hostSubnets = [1, 2, 3].map((n) => ({ cidr: `10.${n}.0.0/24`, stretched: false }));
  design.network.services = services;
  design.cluster.endpoint = 'api.bank.test';
  markPlaceholders(design, []);
  return design;
}

const print = (design: Topology, view: TableViewId, options: Partial<TableOptions> = {}): string =>
  printTableView(indexTopology(design), view, {
    language: 'en',
    format: 'markdown',
    hasAddresses: true,
    ...options,
  }).text;

it('keeps the columns of 0.14 first, and marks an assumed port outside its cell', () => {
  const design = designWith(
    { name: 'NTP', addresses: ['10.9.0.1'] },
    { name: 'Vault', from: ['masters 8200'] },
  );
  const csv = connectionCsv(indexTopology(design), 'en');
  expect(csv).toMatch(
    /^\W?Source,Source address,Target,Target address,Port,Protocol,Purpose,Source site,Target site,Assumed ports,Placeholders\r/,
  );
  expect(csv).toMatch(/,NTP,10\.9\.0\.1,123,UDP,NTP,".*",,123,\r/);
  expect(csv).toMatch(/,Vault,,8200,TCP,Vault,".*",,,\r/);
  const { head, rows } = connectionTable(indexTopology(design), { language: 'en' });
  expect(head.at(-1)).toBe('Assumed ports');
  expect(rows.filter((row) => row.at(-1) !== '').map((row) => row[1])).toEqual(['NTP (10.9.0.1)']);
});

it('has a row for a connection without ports', () => {
  const design = designWith({ name: 'Vault', from: ['masters'] });
  expect(print(design, 'connections', { hasAddresses: false })).toContain(
    '| all masters | Vault |  | port not specified | Vault |',
  );
});

it('has one row for each pair of ends between sites, and finds a site by its subnet', () => {
  const design = designWith();
  design.network.dnsServers = ['10.1.0.53', '10.2.0.53', '10.9.0.53'];
  const { rows } = connectionTable(indexTopology(design), {
    language: 'en',
    addresses: 'columns',
    betweenSites: true,
  });
  const pairs = rows.map((row) => row.slice(0, 6).join('|'));
  expect(new Set(pairs).size).toBe(pairs.length);
  const fromFirst = rows.filter(([site]) => site === 'zone-a');
  expect(fromFirst.find((row) => row[4] === 'master-2')?.[6]).toBe(
    'tcp/2379 tcp/2380 tcp/6443 udp/8472 tcp/10250',
  );
  expect(fromFirst.flatMap((row) => (row[4] === 'DNS' ? [[row[1], row[5]]] : []))).toEqual([
    ['zone-b', '10.2.0.53'],
    ['', '10.9.0.53'],
  ]);
});

it.each(['/mnt/snapshots', 's3://vault-bucket/snapshots', 'keeper@nas.bank.test:snapshots'])(
  'shows the backup target %s and all DNS servers once, unless addresses are hidden',
  (backupTarget) => {
    const design = designWith({ name: 'sso.bank.test', addresses: ['sso.bank.test'] });
    design.etcdClusters[0]!.backupTarget = backupTarget;
    design.network.dnsServers = ['10.9.0.53', 'ns.bank.test'];
    design.cluster.imageRegistry = 'harbor.bank.test';
    design.cluster.httpProxy = 'http://proxy.bank.test:3128';
    const shown = ['network', 'services'] as const;
    const text = shown.map((view) => print(design, view, { format: 'csv' })).join('');
    for (const value of [backupTarget, ...design.network.dnsServers])
      expect(text.split(value)).toHaveLength(2);
    for (const view of tableViewIds)
      for (const format of ['csv', 'markdown'] as const)
        expect(print(design, view, { format, hasAddresses: false })).not.toMatch(
          /snapshots|bucket|keeper|bank\.test|10\.\d+\.\d/,
        );
  },
);

it('marks the placeholders in every table of a draft, and in no other', () => {
  const draft = templateById('stacked-3-zones')!.build();
  draft.hosts[0]!.services = ['Vault'];
  for (const view of tableViewIds) {
    expect(print(draft, view)).toContain('Placeholders');
    expect(print(draft, view, { format: 'csv' })).toMatch(/,Placeholders\r[^]*zone-a[^\r]*zone-a/);
    expect(print(designWith({ name: 'Vault' }), view)).not.toContain('Placeholders');
  }
  expect(connectionCsv(indexTopology(draft), 'en')).toMatch(/10250,TCP,.*,"all addresses,/);
});

it('gives the document and the review the services, the scenarios and the context', () => {
  const design = designWith({ name: 'NTP' });
  const steps = [{ action: 'fail' as const, targets: [design.hosts[0]!.id] }];
  design.scenarios.push({ id: 's', name: 'Patching', steps });
  const [index, foot] = [indexTopology(design), { date: 'today' }];
  const markdown = [
    designPageFile('markdown', designSummaryPage(index, 'en'), foot),
    designReviewMarkdown(index, 'en', undefined, true),
  ];
  for (const text of markdown) {
    expect(text).toMatch(/^## Scenarios\n[^]*^### Patching\n[^]*^## Services\n/m);
    expect(text).toMatch(/^#+ Context\n\n```mermaid/m);
    expect(text).not.toContain('is a draft');
  }
  // AsciiDoc prints the fewest kinds of block.
  const headings = (text: string): string[] => text.match(/(?<=^[#=]{2} ).*/gm) ?? [];
  const review = designReviewPage(index, 'en');
  expect(headings(designPageFile('asciidoc', review, foot))).toEqual(
    headings(markdown[1]!).filter((each) => each !== 'Diagrams'),
  );
  const kinds = ['heading', 'paragraph', 'list', 'table'];
  expect(review.tables.filter(({ kind }) => !kinds.includes(kind))).toEqual([]);
});
