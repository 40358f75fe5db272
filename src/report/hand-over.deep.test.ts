import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { renderMessage, verbatim } from '../design/model/message.ts';
import { ipToBigInt } from '../design/model/network/address-range.ts';
import { templateById } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
import { designWithInstaller } from '../testing/generators/arbitrary-installer.ts';
import { countCases } from '../testing/generators/count-cases.ts';
import { ordinaryDesign } from '../testing/generators/ordinary-design.ts';
import { topology } from '../testing/topology-builder.ts';
import { checkDesign } from '../verdict/diagnostics/run.ts';
import { suggestedSize } from '../verdict/diagnostics/support/host-sizes.ts';
import { flattenBlocks } from './blocks/block.ts';
import type { Inline } from './blocks/inline.ts';
import { printMarkdown } from './blocks/print-markdown.ts';
import { networkConnectionsOf } from './connections.ts';
import { handOverSections } from './hand-over.ts';
import { nameHosts, namesAsRanges } from './host-sets.ts';

const say = (text: Inline): string => renderMessage(verbatim(text), 'en');
const textOf = (design: Topology): string =>
  printMarkdown(handOverSections(indexTopology(design), 'en'), 'en');

function tablesOf(design: Topology) {
  const [machines = [], network = [], connections = []] = flattenBlocks(
    handOverSections(indexTopology(design), 'en'),
  ).flatMap((block) => (block.kind === 'table' ? [block.rows.map((row) => row.map(say))] : []));
  const setting = (name: string) => network.find(([about]) => about === name)?.[1];
  return { machines, connections, setting };
}

/** Reads `a to b` as a person would: the one number that differs counts up. */
function expandRange(text: string): string[] {
  const [first = '', last] = text.split(' to ');
  if (last === undefined) return [first];
  const [from, to] = [first.split(/(\d+)/), last.split(/(\d+)/)];
  const at = from.findIndex((part, position) => part !== to[position]);
  return Array.from({ length: Number(to[at]) - Number(from[at]) + 1 }, (_, step) =>
    from.with(at, String(Number(from[at]) + step).padStart(from[at]!.length, '0')).join(''),
  );
}

/** The names of the hosts that a cell with roles and ranges stands for. */
function expandCell({ hosts, components, cluster }: Topology, cell: string): string[] {
  const kinds: Record<string, string[]> = {
    'all nodes': ['control-plane', 'worker', ...(cluster.installer === 'rke2' ? ['etcd'] : [])],
    'all masters': ['control-plane'],
    'all workers': ['worker'],
    'all etcd hosts': ['etcd'],
    'all load balancers': ['load-balancer'],
  };
  const names = cell
    .split(', ')
    .flatMap((part) =>
      part in kinds
        ? components
            .filter(({ kind }) => kinds[part]!.includes(kind))
            .map(({ host }) => hosts.find(({ id }) => id === host)!.name)
        : expandRange(part),
    );
  return [...new Set(names)].toSorted();
}

const installed = fc
  .tuple(ordinaryDesign, fc.constantFrom('kubeadm', 'rke2'))
  .map(([design, installer]) => designWithInstaller(installer, design));
const threeMasters = () => topology().stacked(3).kubeVip('10.0.0.100');

describe('sets of hosts', () => {
  test('ranges name exactly the given hosts', async () => {
    const all = ['wk#', 'dc1-wk#', 'dc2-wk#', 'r#-n1', 'r#-n2', 'wk0#'].flatMap((pattern) =>
      Array.from({ length: 12 }, (_, at) => pattern.replace('#', String(at + 1))),
    );
    await fc.assert(
      fc.property(fc.shuffledSubarray(all, { minLength: 30 }), (names) => {
        const read = namesAsRanges(names).map(say).flatMap(expandRange);
        expect(read.toSorted()).toEqual(names.toSorted());
      }),
      { seed: 1, numRuns: 200 },
    );
  });

  test('roles name exactly the given hosts', async () => {
    const withSubset = installed.chain((design) => {
      const { length } = design.hosts;
      return fc.tuple(fc.constant(design), fc.subarray(design.hosts, { minLength: length - 2 }));
    });
    await fc.assert(
      fc.property(withSubset, ([design, hosts]) => {
        const cell = say(nameHosts(indexTopology(design), hosts));
        expect(cell ? expandCell(design, cell) : []).toEqual(
          hosts.map(({ name }) => name).toSorted(),
        );
      }),
      { seed: 1, numRuns: 100 },
    );
  });

  test('each cell of Connections expands to the hosts of its connection', async () => {
    const count = countCases();
    await fc.assert(
      fc.property(installed, (design) => {
        const index = indexTopology(design);
        const { connections } = tablesOf(design);
        for (const [at, { from, to }] of networkConnectionsOf(index).entries())
          for (const [column, ends] of [from, to].entries()) {
            if (!ends[0] || !ends.every(({ id }) => index.hosts.has(id))) continue;
            const cell = connections[at]![column]!;
            if (cell === 'all nodes') count(design);
            expect(expandCell(design, cell)).toEqual(ends.map(({ name }) => name).toSorted());
          }
      }),
      { seed: 1, numRuns: 40 },
    );
  });

  test('each row of Machines expands to its hosts and their addresses', async () => {
    const addressAt = fc.constantFrom(
      (at: number) => `10.1.0.${at + 1}`,
      (at: number) => `10.1.${at}.5`,
      (at: number) => `fd00::${at + 5}`,
      (at: number) => `fd00::${(at + 5).toString(16)}`,
    );
    const count = countCases();
    await fc.assert(
      fc.property(addressAt, fc.uniqueArray(fc.nat(29), { maxLength: 5 }), (address, gaps) => {
        const design = topology().workers(30).build();
        for (const [at, host] of design.hosts.entries())
          host.addresses = [address(gaps.includes(at) ? at + 100 : at)];
        const read = tablesOf(design).machines.flatMap(([, names = '', addresses = '']) => {
          const [first = '', last = first] = addresses.split(' to ');
          const hosts = expandRange(names.replace(/ \(\d+ hosts\)$/, ''));
          if (hosts[1]) count([first, last]);
          expect(ipToBigInt(last) - ipToBigInt(first)).toBe(BigInt(hosts.length - 1));
          return hosts.map((name, at) => [name, ipToBigInt(first) + BigInt(at)]);
        });
        expect(read).toEqual(
          design.hosts.map((each) => [each.name, ipToBigInt(each.addresses[0]!)]),
        );
      }),
      { seed: 1, numRuns: 40 },
    );
  });

  test('Machines names each host exactly once, with its own size', async () => {
    const sizes = fc.array(fc.constantFrom(32, 64), { minLength: 1, maxLength: 9 });
    const count = countCases();
    await fc.assert(
      fc.property(ordinaryDesign, sizes, (built, memory) => {
        const design = structuredClone(built);
        for (const [at, host] of design.hosts.entries())
          Object.assign(host, { cpus: 8, memoryGiB: memory[at % memory.length] });
        const { machines } = tablesOf(design);
        if (machines.length > 40) count(design);
        const read = machines.flatMap(([, names = '', , , size = '']) =>
          expandRange(names.replace(/ \(\d+ hosts\)$/, '')).map(
            (name) => `${name} ${/(\d+)\sGiB/.exec(size)?.[1]}`,
          ),
        );
        expect(read.toSorted()).toEqual(
          design.hosts.map(({ name, memoryGiB }) => `${name} ${memoryGiB}`).toSorted(),
        );
      }),
      { seed: 1, numRuns: 80 },
    );
  });

  test('workers of 32 and 64 GiB never share a row', () => {
    const design = topology().workers(8).build();
    for (const [at, host] of design.hosts.entries())
      Object.assign(host, { cpus: 8, memoryGiB: at < 4 ? 32 : 64 });
    expect(tablesOf(design).machines.map(([, names, , , size]) => [names, size])).toEqual([
      ['worker-1 to worker-4 (4 hosts)', '8\u00A0CPUs,\u00A032\u00A0GiB'],
      ['worker-5 to worker-8 (4 hosts)', '8\u00A0CPUs,\u00A064\u00A0GiB'],
    ]);
  });

  test.each([40, 2000])('%i workers that take turns among three zones get a row each', (count) => {
    const design = threeMasters().zones(3).workers(count).build();
    const rows = tablesOf(design).machines.map(([, name, address]) => `${name} ${address}`);
    expect(rows.toSorted()).toEqual(
      design.hosts.map(({ name, addresses }) => `${name} ${addresses[0]}`).toSorted(),
    );
  });

  test('hosts have the names of the exported files', () => {
    const design = threeMasters().build();
    design.hosts[0]!.name = 'Big Box';
    expect(tablesOf(design).machines[0]?.[1]).toBe('big-box (drawn as Big Box)');
  });
});

describe('sizes', () => {
  test('suggestions raise no problem, and are not stored', async () => {
    const settings = fc.record({
      plannedNodes: fc.constantFrom(0, 50, 51, 251, 1001),
      controlPlaneCpus: fc.constantFrom(0, 9, 40),
    });
    const problemsOf = (design: Topology) =>
      checkDesign(indexTopology(design)).diagnostics.map(({ rule }) => rule);
    await fc.assert(
      fc.property(ordinaryDesign, settings, fc.constantFrom(0, 8, 20), (base, chosen, quota) => {
        const design = structuredClone({ ...base, cluster: { ...base.cluster, ...chosen } });
        for (const each of design.etcdClusters) each.quotaBackendBytes = quota * 2 ** 30;
        const before = structuredClone(design);
        expect(textOf(design)).toContain('Suggested size for');
        expect(design).toEqual(before);
        const index = indexTopology(design);
        const hosts = design.hosts.map((host) => ({ ...host, ...suggestedSize(index, host) }));
        expect(problemsOf({ ...design, hosts })).toEqual(problemsOf(design));
      }),
      { seed: 1, numRuns: 25 },
    );
  });

  test.each([
    [{}, false, '4 CPUs, 8 GiB*'],
    [{ cpus: 6 }, false, '8 GiB*, 6 CPUs'],
    [{ memoryGiB: 12 }, false, '4 CPUs*, 12 GiB'],
    [{ cpus: 6, memoryGiB: 12 }, false, '6 CPUs, 12 GiB'],
    [{ cpus: 6 }, true, '6 CPUs, memory not specified'],
  ])('%o (running: %s) reads %s, and cannot break', (size, running, cell) => {
    const design = threeMasters().build();
    design.checks.running = running;
    Object.assign(design.hosts[0]!, size);
    expect(tablesOf(design).machines[0]?.[4]).toBe(cell.replaceAll(' ', '\u00A0'));
  });
});

describe('values that nobody stated', () => {
  test('examples are not printed', () => {
    const design = templateById('stacked-3-zones')!.build();
    expect(textOf(design)).not.toMatch(/10\.0\.|example\.internal/);
    expect(tablesOf(design).setting('Host subnets')).toBe('not specified');
  });

  test.each([
    ['10.244.0.0/16', false, false, '10.244.0.0/16 (Quorate’s default)'],
    ['10.42.0.0/16', true, false, '10.42.0.0/16 (Quorate’s default)'],
    ['100.64.0.0/16', false, false, '100.64.0.0/16'],
    ['10.244.0.0/16', true, true, 'not specified'],
    ['10.244.0.0/16', false, true, '10.244.0.0/16'],
  ])('the pod CIDR %s (unknown: %s, running: %s) reads %s', (cidr, isUnknown, running, cell) => {
    const design = threeMasters()
      .cluster({ podSubnets: [cidr] })
      .build();
    Object.assign(design.checks, { running, unknown: isUnknown ? [{ fact: 'pod-network' }] : [] });
    expect(tablesOf(design).setting('Pod CIDR')).toBe(cell);
  });

  test.each([
    ['kubeadm', undefined, 'Flannel (Quorate’s default)'],
    ['kubeadm', 'flannel', 'Flannel'],
    ['kubeadm', 'none', 'not specified'],
    ['kubespray', undefined, 'Calico (Quorate’s default)'],
    ['rke2', 'flannel', 'Canal (Quorate’s default)'],
    ['rke2', 'rke2-cilium', 'Cilium'],
  ] as const)('with %s, the network plugin %s reads %s', (installer, podNetwork, cell) => {
    const design = threeMasters().cluster({ installer, podNetwork }).build();
    expect(tablesOf(design).setting('Network plugin')).toBe(cell);
  });

  test('an assumed placement of etcd is not printed', () => {
    const design = threeMasters().build();
    expect(textOf(design)).toContain('etcd is stacked');
    design.checks.unknown = [{ fact: 'etcd-placement' }];
    expect(textOf(structuredClone(design))).not.toContain('etcd is stacked');
  });
});

test.each([
  [['a', 'b', 'c'], undefined],
  [['a', 'a', 'c'], 'master-1 and master-2'],
  [['a', 'esx-1', 'c'], 'master-1 and master-2'],
  [['esx-1', 'esx-2', 'c'], 'master-1 and master-2'],
  [[], 'master-1, master-2 and master-3'],
])('masters in %o need anti-affinity for %s', (locations, hosts) => {
  const design = topology();
  for (const zone of ['a', 'b', 'c']) design.domain('zone', zone);
  for (const name of ['esx-1', 'esx-2']) design.domain('hypervisor', name, 'a');
  const text = textOf(design.stacked(3, { in: locations }).build());
  const rules = text.matchAll(/(master-1.*?) (?:are virtual.*|on different.*)anti-affinity/g);
  expect(Array.from(rules, ([, names]) => names)).toEqual(hosts ? [hosts] : []);
});

test('the network team gets the settings of its appliance', () => {
  const design = topology().zones(2).stacked(3).externalLoadBalancer([]).build();
  Object.assign(design.endpoints[0]!, {
    sourceAddresses: ['10.9.1.0/28'],
    siteFailover: 'routing',
  });
  const { setting, connections } = tablesOf(design);
  expect(
    ['Failover between sites', 'Pool', 'Health check', 'Source addresses'].map(setting),
  ).toEqual([
    'By BGP',
    'all masters, TCP\u00A06443',
    'HTTPS GET /readyz, TCP\u00A06443',
    '10.9.1.0/28',
  ]);
  expect(connections.map(([source]) => source).join()).toContain('(10.9.1.0/28)');
});
