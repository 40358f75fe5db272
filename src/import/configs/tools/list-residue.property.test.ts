import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { elementsToTsv } from '../../../design/lists/write-rows.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { templates } from '../../../design/model/templates/registry.ts';
import {
  designFromPastedHosts,
  hostsAsLines,
  pasteHostList,
} from '../../../testing/edits/pasted-rows.ts';

const plain = [
  ['name', 'ip', 'role', 'rack'],
  ['lb1', '10.0.0.5', 'haproxy', 'r1'],
  ...[1, 2, 3].map((n) => [`cp${n}`, `10.0.0.1${n}`, 'master+etcd', `r${n}`]),
];
const gaps = fc.constantFrom(',', '\t', ';', ' | ', '   ');
const textOf = (rows: readonly (readonly string[])[], gap: string): string =>
  rows.map((row) => row.join(gap)).join('\n');

const words = fc.constantFrom(
  'dead',
  'planned',
  '(old)',
  'Schrank',
  '故障',
  'UPS-2',
  '# off',
  'not yet built',
);
const hostRows = fc.integer({ min: 1, max: plain.length - 1 });

/** `plain` with one more word, line or column. Titles and harmless columns are not among them. */
const changedLists = fc.oneof(
  fc.tuple(hostRows, fc.nat(3), words, fc.boolean()).map(([row, column, word, isFirst]) => {
    const cell = plain[row]![column]!;
    return plain.with(
      row,
      plain[row]!.with(column, isFirst ? `${word} ${cell}` : `${cell} ${word}`),
    );
  }),
  fc
    .tuple(hostRows, fc.array(words, { minLength: 1, maxLength: 3 }), fc.boolean())
    .map(([row, cells, isSplit]) =>
      plain.toSpliced(row + 1, 0, isSplit ? cells : [cells.join(' ')]),
    ),
  fc
    .tuple(
      fc.nat(4),
      fc.constantFrom('Notes', 'Wo', 'State', ''),
      fc.array(words, { minLength: 4, maxLength: 4 }),
    )
    .map(([column, head, cells]) =>
      plain.map((row, at) => row.toSpliced(column, 0, [head, ...cells][at]!)),
    ),
);

it('changes the design or asks for a confirmation, if a plain list gets another word, line or column', async () => {
  const before = designFromPastedHosts(textOf(plain, ','));
  expect(before.checks.leftOut).toBeUndefined();
  await fc.assert(
    fc.property(changedLists, gaps, (rows, gap) => {
      expect(designFromPastedHosts(textOf(rows, gap))).not.toEqual(before);
      expect(
        designFromPastedHosts(textOf(rows, gap), undefined, { confirmed: true }).checks.leftOut,
      ).toBeUndefined();
    }),
    { numRuns: 200 },
  );
});

it('stores no unused cell and no unused line', async () => {
  const secret = fc.constantFrom('root/Winter24!', 'Winter24', 'winter-24', 'pw is Winter24');
  await fc.assert(
    fc.property(
      fc.constantFrom('Credentials', 'Kennwort', 'iLO', 'Remarks', 'Status'),
      fc.array(secret, { minLength: 4, maxLength: 4 }),
      gaps,
      (head, cells, gap) => {
        const rows = plain.map((row, at) => [...row, [head, ...cells][at]!]);
        const design = designFromPastedHosts(
          `${textOf(rows, gap)}\n\nLog in everywhere with ${cells[0]}`,
        );
        expect(JSON.stringify(design)).not.toMatch(/winter/i);
      },
    ),
    { numRuns: 60 },
  );
});

it('reads each table that Quorate writes without a point to confirm, whatever the names are', async () => {
  const designs = templates.map(({ build }) => build()).filter(({ hosts }) => hosts[0]);
  await fc.assert(
    fc.property(
      fc.constantFrom(...designs),
      fc.constantFrom('', 'old-', 'x9.'),
      (design, prefix) => {
        const hosts = design.hosts.map((host, at) => ({
          ...host,
          name: (at % 2 ? prefix : '') + host.name,
        }));
        const ids = [...hosts, ...design.endpoints].map(({ id }) => id);
        const text = elementsToTsv(indexTopology({ ...design, hosts }), ids);
        expect(designFromPastedHosts(text).checks.leftOut).toBeUndefined();
      },
    ),
    { numRuns: 30 },
  );
});

it('gives each worker its row, also in a later paste that moves it', async () => {
  const racks = fc.array(fc.constantFrom('r1', 'r2', 'r9'), { minLength: 6, maxLength: 6 });
  const listOf = (all: readonly string[]): string =>
    textOf(
      [...plain, ...all.map((rack, at) => [`wk${at}`, `10.0.1.${at + 1}`, 'worker', rack])],
      ',',
    );
  await fc.assert(
    fc.property(racks, racks, fc.nat(6), (first, second, count) => {
      const start = designFromPastedHosts(listOf(first.slice(0, count)));
      const expected = second.map((rack, at) => `wk${at} 10.0.1.${at + 1} worker ${rack}`);
      for (const design of [
        pasteHostList(start, listOf(second)),
        designFromPastedHosts(listOf(second), start),
      ])
        expect(hostsAsLines(design).filter((line) => line.startsWith('wk'))).toEqual(expected);
    }),
    { numRuns: 30 },
  );
});
