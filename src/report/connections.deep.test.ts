import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitraryDesign } from '../testing/generators/arbitrary-design.ts';
import { topology } from '../testing/topology-builder.ts';
import { requiredTcpFlows } from '../design/graph/flows.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templateById, templates } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
import { printForHugo } from './blocks/print-markdown.ts';
import type { End } from './connection-ends.ts';
import { connectionCsv, connectionTable } from './connection-table.ts';
import { networkConnectionsOf } from './connections.ts';
import { downloadSourcesTable } from './download-sources.ts';
import { placeholderAddressNotes } from './placeholder-marks.ts';

const buildTemplate = (id: string): Topology => templateById(id)!.build();
const connectionRows = (design: Topology): string[] =>
  connectionTable(indexTopology(design), { language: 'en', addresses: 'none' }).rows.map((row) =>
    row.slice(0, 4).join(' | '),
  );
const masters = 'all masters';
const nodes = 'all nodes';

it('lists what a firewall must allow, with the VIP as the target of requests', () => {
  expect(connectionRows(buildTemplate('stacked-3-zones'))).toEqual([
    'Clients outside the cluster | api-vip | 6443 | TCP',
    `${nodes} | api-vip | 6443 | TCP`,
    `all load balancers | ${masters} | 6443 | TCP`,
    `${nodes} | ${masters} | 6443 | TCP`,
    `${masters} | ${nodes} | 10250 | TCP`,
    `${masters} | ${masters} | 2379 | TCP`,
    `${masters} | ${masters} | 2380 | TCP`,
    'all load balancers | all load balancers |  | VRRP (IP protocol 112)',
    `${nodes} | ${nodes} | 8472 | UDP`,
    `${nodes} | pkgs.k8s.io, download.docker.com | 443 | TCP`,
    `${nodes} | registry.k8s.io, ghcr.io | 443 | TCP`,
  ]);
});

it('has the port of the load balancers, and the multicast group of VRRP', () => {
  const design = buildTemplate('lb-on-masters');
  Object.assign(design.endpoints[0]!, { unicast: false });
  const csv = connectionCsv(indexTopology(design), 'en');
  expect(csv).toContain('all masters,10.0.0.21 10.0.0.22 10.0.0.23,api-vip,10.0.0.10,8443,TCP,');
  expect(csv).toContain('10.0.0.23,VRRP multicast,224.0.0.18,,VRRP');
});

it('has one row for each connection in the CSV, whose lists have exactly its addresses', () => {
  for (const template of templates) {
    const index = indexTopology(template.build());
    const listsOf = (ends: readonly End[]): string =>
      ends.flatMap((end) => end.addresses).join(' ');
    const rows = connectionCsv(index, 'en').trim().split('\n').slice(1);
    const cells = rows.map((row) => row.replaceAll(/"[^"]*"/g, '').split(','));
    expect(cells.map(([, from, , to]) => [from, to])).toEqual(
      networkConnectionsOf(index).map(({ from, to }) => [listsOf(from), listsOf(to)]),
    );
  }
});

it('does not claim to know the source addresses of a cloud load balancer', () => {
  expect(connectionCsv(indexTopology(buildTemplate('cloud-3-zones')), 'en')).toMatch(
    /^api,,all masters,[\d. ]+,6443,TCP,/m,
  );
});

it('has only clients and downloads for a single master, and nothing for an empty design', () => {
  expect(connectionRows(topology().stacked(1).build())).toEqual([
    'Clients outside the cluster | master-1 | 6443 | TCP',
    'master-1 | pkgs.k8s.io, download.docker.com | 443 | TCP',
    'master-1 | registry.k8s.io, ghcr.io | 443 | TCP',
  ]);
  expect(connectionRows(topology().build())).toEqual([]);
});

it('has every flow between hosts that the rules about firewalls check', async () => {
  await fc.assert(
    fc.property(arbitraryDesign, (design) => {
      const index = indexTopology(design);
      const pairsOf = (
        flows: readonly {
          port: number | undefined;
          from: readonly { id: string }[];
          to: readonly { id: string }[];
        }[],
      ) =>
        flows.flatMap(({ port, from, to }) =>
          from.flatMap((a) => to.flatMap((b) => (a.id === b.id ? [] : `${a.id} ${b.id} ${port}`))),
        );
      const listed = new Set(pairsOf(networkConnectionsOf(index)));
      const needed = pairsOf(requiredTcpFlows(index).filter(({ kind }) => kind !== 'api'));
      expect(needed.filter((pair) => !listed.has(pair))).toEqual([]);
    }),
  );
});

it.each(['=1+1', '+cmd', '-2', '@SUM(A1)', '\t=1', ' =1'])(
  'never writes %j as a formula',
  (name) => {
    const design = buildTemplate('stacked-3-zones');
    Object.assign(design.hosts[0]!, { name, addresses: [name] });
    expect(connectionCsv(indexTopology(design), 'en')).not.toMatch(/(?:^|,)"?\s*[=+@-]/m);
  },
);

it('marks a CSV with Chinese as UTF-8, and keeps braces from MDX and Hugo', () => {
  const design = buildTemplate('stacked-3-zones');
  design.hosts[0]!.name = '{{% x %}} {y}';
  const index = indexTopology(design);
  expect(connectionCsv(index, 'zh').startsWith('\uFEFF源,')).toBe(true);
  expect(printForHugo(connectionTable(index, { language: 'en' }), 'en')).not.toMatch(/[{}]/);
});

describe('downloads', () => {
  const bank = (patch: Partial<Topology['cluster']>): Topology => {
    const design = buildTemplate('stacked-3-zones');
    const sources = {
      imageRegistry: 'harbor.bank.example:5000/k8s',
      packageSource: 'https://nexus.example.com/k8s',
    };
    return { ...design, cluster: { ...design.cluster, ...sources, ...patch } };
  };

  it('go to the registry and the package source', () => {
    expect(connectionRows(bank({})).slice(-2)).toEqual([
      `${nodes} | nexus.example.com | 443 | TCP`,
      `${nodes} | Image registry | 5000 | TCP`,
    ]);
    expect(connectionCsv(indexTopology(bank({})), 'en')).toContain(
      ',Image registry,harbor.bank.example,5000,TCP,container images,',
    );
  });

  it.each([
    ['k3s', ['get.k3s.io, github.com, rpm.rancher.io', 'registry-1.docker.io', 'Image registry']],
    ['kubespray', ['Image registry']],
  ] as const)(
    'of %s are its own, or else only those that the design names',
    (installer, servers) => {
      const rows = connectionRows(bank({ installer, packageSource: undefined }));
      const outside = rows.filter((row) => / (?:443|5000) /.test(row));
      expect(outside.map((row) => row.split(' | ')[1])).toEqual(servers);
    },
  );

  it('of Talos include its discovery service, unless a proxy carries it', () => {
    const row = `${nodes} | discovery.talos.dev | 443 | TCP`;
    const talos = { installer: 'talos', httpProxy: 'http://proxy.bank.example:3128' } as const;
    expect(connectionRows(bank({ installer: 'talos' }))).toContain(row);
    expect(connectionRows(bank(talos))).not.toContain(row);
    expect(connectionRows(bank({ ...talos, noProxy: ['.talos.dev'] }))).toContain(row);
  });

  it('go through the proxy, except to its exceptions', () => {
    const all = connectionRows(
      bank({ httpProxy: 'proxy.bank.example:3128', noProxy: ['.bank.example'] }),
    );
    expect(all.slice(-2).map((row) => row.split(' | ').slice(1, 3))).toEqual([
      ['HTTP proxy', '3128'],
      ['Image registry', '5000'],
    ]);
  });

  it('are named with the CA, but without a password', () => {
    const design = bank({ httpProxy: 'http://me:secret@proxy', companyCa: true });
    expect(downloadSourcesTable(design, 'en').rows.map(([, value]) => value)).toEqual([
      'harbor.bank.example:5000/k8s',
      'https://nexus.example.com/k8s',
      'yes',
    ]);
  });
});

it('warns if the table has example addresses', () => {
  const design = buildTemplate('stacked-3-zones');
  const counts = (['columns', 'none'] as const).map((addresses) => {
    const table = connectionCsv(indexTopology(design), 'en', { addresses });
    return placeholderAddressNotes(design, table).length;
  });
  expect(counts).toEqual([1, 0]);
});
