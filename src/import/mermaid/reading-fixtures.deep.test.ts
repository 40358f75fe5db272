import { beforeAll, describe, expect, it } from 'vitest';
import {
  loadMermaidFixtures,
  elementCountsText,
  type ReadingFixture,
} from '../../testing/imports/reading-fixtures.ts';
import { languages, renderMessage } from '../../design/model/message.ts';
import type { ImportedShape } from '../importer.ts';
import { readFlowchart, type FlowchartReading } from './read-flowchart.ts';
import { parseFlowchart } from './parse/flowchart-parser.ts';

async function readFixture(fixture: ReadingFixture): Promise<FlowchartReading> {
  const parsed = await parseFlowchart(fixture.text);
  if (!parsed.ok) throw new Error(renderMessage(parsed.message, 'en'));
  return readFlowchart(parsed.flowchart, fixture.name);
}

function formatKindAndCount({ readAs: as, count }: ImportedShape): string {
  return count > 1 ? `${as} ×${count}` : as;
}

const reasons: Readonly<Record<string, RegExp>> = {
  pipeline: /a deployment pipeline \(/,
  application: /an application’s request flow \(/,
  database: /a database cluster \(/,
  any: /^This flowchart (?:is not about a control plane|shows (?:a procedure|a deployment|a database|an application’s))/,
};

beforeAll(async () => {
  // Loads Mermaid, which takes a while on a busy machine.
  await parseFlowchart('flowchart LR\n a');
});

// The `held-out` diagrams were written before the reader's word lists, and first tested after those
// were finished.
describe.each(['tuned', 'held-out'] as const)('the %s drawings', (set) => {
  const fixtures = loadMermaidFixtures(set);
  const drawn = fixtures.filter(({ refused }) => refused === undefined);

  it.each(drawn)('reads each shape of $name like a person', async (fixture) => {
    const reading = await readFixture(fixture);
    if (!reading.ok) throw new Error(renderMessage(reading.message, 'en'));
    const { shapes, topology } = reading.design;
    const got = new Map([
      ...shapes.map((shape) => [shape.node, formatKindAndCount(shape)] as const),
      ['totals', elementCountsText(topology)] as const,
    ]);
    expect(Object.fromEntries(got)).toEqual(Object.fromEntries(fixture.expected));
    for (const { evidence } of shapes) {
      for (const language of languages) {
        expect(renderMessage(evidence, language)).not.toMatch(/\{\w+\}|undefined/);
      }
    }
  });

  it.each(fixtures.filter(({ refused }) => refused !== undefined))(
    'says why $name is not a cluster',
    async (fixture) => {
      const reading = await readFixture(fixture);
      if (reading.ok) throw new Error('was read');
      expect(renderMessage(reading.message, 'en')).toMatch(
        reasons[fixture.refused ?? ''] ?? 'none',
      );
    },
  );
});
