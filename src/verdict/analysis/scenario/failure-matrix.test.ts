import { describe, expect, it } from 'vitest';
import { arbitraryDesign } from '../../../testing/generators/arbitrary-design.ts';
import { withImportedVariants } from '../../../testing/generators/arbitrary-installer.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { topology, type TopologyBuilder } from '../../../testing/topology-builder.ts';
import * as fc from 'fast-check';
import { indexTopology, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { evaluateScenario } from '../evaluate.ts';
import { failureMatrix, type FailureMatrix } from './failure-matrix.ts';
import { failureMatrixCsv, failureMatrixTable } from '../../../report/failure-matrix-table.ts';
import { printMarkdown } from '../../../report/blocks/print-markdown.ts';

function runMatrix(index: TopologyIndex): { matrix: FailureMatrix; shares: number[] } {
  const shares: number[] = [];
  const run = failureMatrix(index);
  for (;;) {
    const step = run.next();
    if (step.done === true) return { matrix: step.value, shares };
    shares.push(step.value);
  }
}

const indexOf = (builder: TopologyBuilder): TopologyIndex => indexTopology(builder.build());
/** Two zones: zone-a has m1 and lb1, zone-b has m2 and lb2. */
const twoZoneDesign = (): TopologyBuilder =>
  topology().zones(2).stacked(2).loadBalancers(2).workers(2).vip('10.0.0.100');

describe('failureMatrix', () => {
  it('simulates everything that can affect the API, and isolated domains too', () => {
    const { matrix, shares } = runMatrix(indexOf(twoZoneDesign()));
    expect(matrix.rows.map(({ id, how, seenFrom }) => [id, how, seenFrom].join(' '))).toEqual([
      'zone-a failed anywhere',
      'zone-a isolated inside',
      'zone-a isolated outside',
      'zone-b failed anywhere',
      'zone-b isolated inside',
      'zone-b isolated outside',
      'zone-a,zone-b cut inside',
      'zone-a,zone-b cut inside',
      ...['host-m1', 'host-m2', 'host-lb1', 'host-lb2'].map((id) => `${id} failed anywhere`),
      ...[
        ...['m1', 'm2'].flatMap((id) => [
          id,
          `${id}:kube-apiserver`,
          `${id}:kube-controller-manager`,
          `${id}:kube-scheduler`,
        ]),
        'e1',
        'e2',
        ...['lb1', 'lb2'].flatMap((id) => [id, `${id}:keepalived`, `${id}:proxy`]),
        'etcd:space',
      ].map((id) => `${id} failed anywhere`),
    ]);
    expect(shares).toEqual(shares.toSorted((a, b) => a - b));
    expect(shares.at(-1)).toBe(1);
  });

  it('includes kube-vip, cloud load balancers, and keepalived only if it is used', () => {
    const ids = (builder: TopologyBuilder): string[] =>
      runMatrix(indexOf(builder)).matrix.rows.map(({ id }) => id);
    expect(ids(topology().stacked(1).kubeVip(''))).toContain('m1:kube-vip');
    expect(ids(topology().stacked(1).cloudLoadBalancer())).toContain('cloud');
    const lone = ids(topology().stacked(1).loadBalancers(1));
    expect(lone).toContain('lb1:proxy');
    expect(lone).not.toContain('lb1:keepalived');
    expect(runMatrix(indexOf(topology())).matrix.rows).toEqual([]);
  });

  it('shows the same states as the simulation', async () => {
    const reached = countCases();
    await fc.assert(
      fc.property(withImportedVariants(arbitraryDesign), (document) => {
        const index = indexTopology(document);
        const { rows } = runMatrix(index).matrix;
        const failures = Map.groupBy(rows, ({ id, how, leaderIn }) => [id, how, leaderIn].join());
        for (const sides of failures.values()) {
          const { id, how, link, leaderIn } = sides[0]!;
          const ends = link && (link[1] === leaderIn ? link.toReversed() : link);
          const scenario =
            how === 'failed' ? { failed: [id] } : { failed: [], cuts: [ends ?? [id]] };
          reached(document);
          expect(evaluateScenario(index, scenario)).toMatchObject(
            sides.map(({ outcome }) => {
              const { moves: _, ...rest } = outcome;
              return rest;
            }),
          );
        }
      }),
      { numRuns: 50 },
    );
  });

  it('has each link between zones with the etcd leader at both ends, seen from each zone', () => {
    const index = indexOf(topology().zones(3).stacked(3).kubeVip(''));
    const { rows } = failureMatrixTable(index, runMatrix(index).matrix, 'en');
    const ofLink = rows.filter(([name]) => name === 'Link zone-a – zone-b');
    expect(ofLink.map((row) => row.slice(2, 5).join(' | '))).toEqual([
      'is cut, with the etcd leader in zone-a | zone-a | no redundancy',
      'is cut, with the etcd leader in zone-a | zone-b | unavailable',
      'is cut, with the etcd leader in zone-a | zone-c | no redundancy',
      'is cut, with the etcd leader in zone-b | zone-b | no redundancy',
      'is cut, with the etcd leader in zone-b | zone-a | unavailable',
      'is cut, with the etcd leader in zone-b | zone-c | no redundancy',
    ]);
  });

  it('has no rows for workers, however many there are', () => {
    const large = topology().zones(10).stacked(5).loadBalancers(4).workers(991).vip('10.0.0.100');
    const { rows } = runMatrix(indexOf(large)).matrix;
    expect(rows.length).toBeGreaterThan(60);
    expect(rows.filter(({ id }) => /^w\d/.test(id))).toEqual([]);
  });
});

describe('the table', () => {
  it('has result, holder, time and controllers in one row', () => {
    const index = indexOf(twoZoneDesign());
    const { head, rows } = failureMatrixTable(index, runMatrix(index).matrix, 'en');
    expect(head.join(', ')).toBe(
      'Element, Kind, Event, Seen from, API, Reads, Cause, etcd voters up, Address held by, Takeover, Controllers',
    );
    const row = (name: string): string =>
      rows.find((cells) => cells.slice(0, 4).join(' ') === name)?.join(' | ') ?? '';
    expect(rows[0]?.join(' | ')).toBe(
      'no failure |  |  |  | available | current |  | 2/2 | lb-1 |  | both up',
    );
    expect(row('lb-1 load balancer fails anywhere')).toBe(
      'lb-1 | load balancer | fails | anywhere | no redundancy | current |  | 2/2 | lb-2 | 2.6–3.6 s | both up',
    );
    expect(row('etcd-1 etcd member fails anywhere')).toBe(
      'etcd-1 | etcd member | fails | anywhere | unavailable | none | no quorum | 1/2, no quorum | lb-1 |  | both down',
    );
    expect(row('zone-a zone is isolated inside')).toContain('| unavailable | none | no quorum |');
  });

  it('starts the cell of etcd with the voters that count for that side', () => {
    const index = indexOf(topology().zones(3).stacked(3));
    const { head, rows } = failureMatrixTable(index, runMatrix(index).matrix, 'en');
    const cells = rows
      .filter(([element, , event]) => element === 'zone-a' && event === 'is isolated')
      .map((row) => [row[3], row[head.indexOf('etcd voters up')]]);
    expect(Object.fromEntries(cells)).toEqual({
      inside: '1/3 reachable, 3 running, no quorum',
      outside: '2/3 reachable, 3 running',
    });
  });

  it('supports any name in Markdown and CSV', () => {
    const named = twoZoneDesign().with(({ hosts }) => {
      hosts[0]!.name = '=HYPERLINK("http://x")|<b>';
    });
    const index = indexOf(named);
    const { matrix } = runMatrix(index);
    const markdown = printMarkdown(failureMatrixTable(index, matrix, 'zh'), 'zh').trimEnd();
    expect(markdown.split('\n')).toHaveLength(matrix.rows.length + 3);
    expect(markdown).not.toContain('<b>');
    const csv = failureMatrixCsv(index, matrix, 'en');
    expect(csv.split('\r\n')).toHaveLength(matrix.rows.length + 3);
    expect(csv).toContain(`"'=HYPERLINK(""http://x"")|<b>",host,fails`);
  });

  it('names clusters and VIPs if there are several', () => {
    const two = topology()
      .stacked(3)
      .loadBalancers(2)
      .vip('10.0.0.100')
      .vip('10.0.0.101', { members: ['lb2', 'lb1'] });
    const index = indexOf(two);
    const { rows } = failureMatrixTable(index, runMatrix(index).matrix, 'en');
    expect(rows[0]?.[8]).toBe('vip: lb-1; vip-2: lb-1');
    const lost = rows.find(([name, kind]) => name === 'lb-1' && kind === 'load balancer');
    expect(lost?.[9]).toBe('vip: 2.6–3.6 s; vip-2: 2.6–3.6 s');
  });
});
