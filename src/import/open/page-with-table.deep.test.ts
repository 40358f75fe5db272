import { describe, expect, it } from 'vitest';
import { runCli } from '../../cli/testing/run-here.ts';
import {
  importOutcome,
  openText,
  withDrawingConfirmed,
} from '../../testing/imports/opened-text.ts';
import { importParsedDiagram } from '../mermaid/mermaid-file.ts';

const fenced = (diagram: string): string => `\`\`\`mermaid\n${diagram}\n\`\`\`\n`;
const page = (...parts: string[]): string => ['# Cluster\n', ...parts].join('\n');
const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

const pipeline = fenced('flowchart LR\n g[Git repository] --> r[ArgoCD]');
const sequence = fenced('sequenceDiagram\n A->>B: join');
const cluster = fenced(
  `flowchart TB\n v["kube-vip 10.20.0.10"] --> ${upTo(3)
    .map((n) => `m${n}["cp-${n}<br/>master + etcd"]`)
    .join(' & ')}`,
);
const tableOf = (head: string, rows: readonly string[]): string =>
  [head, head.replace(/[^|]+/g, '---'), ...rows].map((row) => `| ${row} |\n`).join('');
const withAddresses = (count: number): string =>
  tableOf(
    'Host | Address | Role',
    upTo(count).map((n) => `cp-${n} | 10.20.0.1${n} | master, etcd`),
  );
const withoutAddresses = (count: number): string =>
  tableOf(
    'Host | Role',
    upTo(count).map((n) => `cp-${n} | master, etcd`),
  );
const withoutOuterBars = (count: number): string => withAddresses(count).replace(/^\| | \|$/gm, '');
const ranges = tableOf('Role | Count | IP range', ['Control plane | 5 | .11 to .15']);

const outcomeOf = async (...parts: string[]) => importOutcome(await openText(page(...parts)));

describe.each([withAddresses, withoutAddresses, withoutOuterBars])('the table %o', (table) => {
  it.each([pipeline, sequence])(
    'is the design beside a diagram of something else',
    async (other) => {
      expect(await outcomeOf(table(3), other)).toMatchObject({ hosts: 3, voters: [3], marks: [] });
    },
  );

  it('is named beside a diagram that agrees', async () => {
    const { colour, requests } = await outcomeOf(table(3), cluster);
    expect(colour).toBe('green');
    expect(requests[0]).toContain('did not use the hosts in the table at line 3');
  });

  it('makes a diagram with other numbers incomplete, also after a correction', async () => {
    const candidate = await openText(page(table(2), cluster));
    const corrected = importParsedDiagram(candidate.drawing!, 1, [{ node: 'v', as: 'kube-vip' }]);
    for (const each of [candidate, corrected])
      expect(importOutcome(each)).toMatchObject({ marks: ['page-table'], colour: 'amber' });
  });

  it('is the design with --from table', async () => {
    const candidate = await openText(page(table(2), cluster), 'page.md', { from: 'table' });
    expect(importOutcome(candidate)).toMatchObject({ hosts: 2, masters: 2, marks: [] });
  });

  it('is named in the syntax error of a diagram', async () => {
    await expect(outcomeOf(table(3), fenced('flowchart TB\n a[open'))).rejects.toThrow(
      'table at line 3',
    );
  });
});

describe.each([ranges, '<table>\n<tr><td>cp-1</td><td>master</td></tr>\n</table>\n'])(
  'an unreadable table is named: %j',
  (table) => {
    const named = 'Quorate did not read the table at line 3, which may list hosts.';

    it('beside a cluster', async () => {
      expect((await outcomeOf(table, cluster)).requests).toContain(named);
    });

    it('in the refusal of a pipeline', async () => {
      await expect(outcomeOf(table, pipeline)).rejects.toThrow(named);
    });
  },
);

it('marks an unreadable table beside the table that is used', async () => {
  const workers = tableOf('Pool | Range', ['general | 10.20.1.1 and up']);
  expect(await outcomeOf(withAddresses(3), '\n', workers, pipeline)).toMatchObject({
    hosts: 3,
    marks: ['table'],
  });
});

it('uses a second table without addresses, also beside commands', async () => {
  const workers = tableOf('Host | Role', ['w-1 | worker', 'w-2 | worker']);
  const commands = '```sh\nkubectl get nodes\n```\n';
  expect(
    await outcomeOf(withAddresses(3), '## Workers\n', workers, commands, pipeline),
  ).toMatchObject({ hosts: 5, masters: 3 });
});

it('names only a contradicting table beside an embedded design', async () => {
  const { out } = await runCli('render stacked-3-zones --view cluster --design');
  expect((await outcomeOf(withAddresses(3), fenced(out))).requests).toEqual([]);
  expect(await outcomeOf(withAddresses(2), fenced(out))).toMatchObject({
    marks: [],
    requests: [expect.stringContaining('table at line 3')],
  });
});

it.each([cluster, pipeline])('stores the place of a table without its folders', async (diagram) => {
  const text = page(withAddresses(2), '\n', 'Pool | Range\n---|---\nall | 10.20.1.1\n', diagram);
  const { result } = await openText(text, 'page.md', { path: '/home/ann/page.md' });
  expect(withDrawingConfirmed(result.design!.topology).checks.leftOut).toMatchObject([
    { place: expect.stringMatching(/^page\.md:\d+$/) },
  ]);
});
