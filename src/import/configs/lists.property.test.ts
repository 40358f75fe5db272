import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { hostFilesOf, importedDesign } from '../../testing/imports/host-files.ts';
import { haproxyFile, importFiles, summarizeImport } from '../../testing/imports/imported.ts';
import { applyHostRows } from '../../testing/edits/pasted-rows.ts';
import { topology } from '../../testing/topology-builder.ts';
import { importClusters } from './read-configs.ts';

const numbersUpTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);
const masterAddress = (n: number): string => `10.0.0.${10 + n}`;
const linePerMaster = (count: number, line: (n: number) => string): string =>
  numbersUpTo(count)
    .map((n) => `${line(n)}\n`)
    .join('');

/** Builders for each kind of file that lists masters. */
const lists: readonly ((count: number, name: (n: number) => string) => Record<string, string>)[] = [
  (count, name) => ({
    'nodes.txt': `NAME  STATUS  ROLES  AGE  VERSION  INTERNAL-IP\n${linePerMaster(count, (n) => `${name(n)}  Ready  control-plane  1d  v1.35.1  ${masterAddress(n)}`)}`,
  }),
  (count, name) => ({ 'hosts.ini': `[masters]\n${linePerMaster(count, name)}` }),
  (count, name) => ({
    'haproxy.cfg': haproxyFile({
      servers: numbersUpTo(count).map((n) => `${name(n)} ${masterAddress(n)}:6443`),
    }),
  }),
  (count, name) => ({
    'nginx.conf': `stream {\n  upstream apiserver {\n${linePerMaster(count, (n) => `    server ${name(n)}.example.com:6443;`)}  }\n  server {\n    listen 8443;\n    proxy_pass apiserver;\n  }\n}\n`,
  }),
  (count, name) =>
    Object.fromEntries(
      numbersUpTo(count).map((n) => [
        `${name(n)}/kubeadm.yaml`,
        'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n',
      ]),
    ),
];

it('never has more masters than the cluster, however its files name them', () =>
  fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 5 }),
      fc.array(fc.constantFrom(undefined, 'real', 'own'), {
        minLength: lists.length,
        maxLength: lists.length,
      }),
      async (count, naming) => {
        const files = lists.flatMap((list, at) =>
          naming[at] === undefined
            ? []
            : Object.entries(
                list(count, (n) => `${naming[at] === 'real' ? 'oak' : 'abcde'[at]}${n}`),
              ),
        );
        fc.pre(files.length > 0);
        const designs = await importClusters(files.map(([file, text]) => ({ file, text })));
        expect(designs.map((each) => summarizeImport(each).masters.length)).toEqual([count]);
      },
    ),
  ));

it('has each master that a file mentions, or is incomplete', () =>
  fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 4 }),
      fc.constantFrom(
        (all: string[]) => `MASTERS="${all.join(' ')}"\n`,
        (all: string[]) => `control_plane:\n${all.map((each) => `  - ip: ${each}\n`).join('')}`,
        (all: string[]) => `${JSON.stringify({ masterNodes: all })}\n`,
        (all: string[]) => all.map((each) => `ssh root@${each} install-master\n`).join(''),
      ),
      async (count, write) => {
        const servers = numbersUpTo(count).map((n) => `m${n} ${masterAddress(n)}:6443`);
        const { masters, leftOut } = await importFiles({
          'haproxy.cfg': haproxyFile({ servers }),
          settings: write(numbersUpTo(5).map(masterAddress)),
        });
        const accounted = [...masters, ...leftOut].map((each) => each.split(' ')[1]);
        expect(accounted).toEqual(numbersUpTo(5).map(masterAddress));
      },
    ),
  ));

it('calls no design incomplete that is read from all files of its hosts', () =>
  fc.assert(
    fc.property(
      fc.constantFrom(1, 3, 5),
      fc.integer({ min: 2, max: 3 }),
      async (masters, balancers) => {
        const design = topology()
          .stacked(masters)
          .loadBalancers(balancers)
          .vip('10.0.0.100')
          .build();
        const again = await importedDesign(hostFilesOf(design));
        expect(again?.hosts).toHaveLength(design.hosts.length);
        expect(again?.checks.leftOut).toBeUndefined();
      },
    ),
    { numRuns: 8 },
  ));

it('gives an imported list the hosts, roles and locations of a pasted one', () => {
  const row = fc.tuple(
    fc.constantFrom('master', 'worker', 'load balancer', 'etcd'),
    fc.constantFrom('Zone A', 'zone-a', 'ZONE_A', 'zone-b', 'Zone B'),
  );
  // Summarises the hosts for comparison. etcd is optional, because a paste asks where it runs, but
  // an import marks that as unknown.
  const hostSummariesOf = (design: Topology, hasEtcd: boolean): string[] => {
    const { domains, componentsOnHost } = indexTopology(design);
    return design.hosts
      .map(({ id, name, addresses, failureDomain = '' }) => {
        const kinds = (componentsOnHost.get(id) ?? []).map(({ kind }) => kind);
        const roles = kinds.filter((kind) => hasEtcd || kind !== 'etcd');
        return [name, ...addresses, ...roles, domains.get(failureDomain)?.name].join(' ');
      })
      .toSorted();
  };
  return fc.assert(
    fc.property(fc.array(row, { minLength: 1, maxLength: 6 }), async (rows) => {
      const all = [['master', 'zone-c'], ...rows];
      const text = `name,ip,role,zone\n${all.map((cells, at) => `h-${at},${masterAddress(at)},${cells.join()}\n`).join('')}`;
      const pasted = applyHostRows(topology().build(), text);
      const hasEtcd = rows.some(([role]) => role === 'etcd');
      const { topology: read } = await importFiles({ 'hosts.csv': text });
      expect(hostSummariesOf(read, hasEtcd)).toEqual(hostSummariesOf(pasted, hasEtcd));
    }),
  );
});
