// @vitest-environment jsdom
import * as fc from 'fast-check';
import mermaid from 'mermaid-11';
import { expect, it } from 'vitest';
import { AWKWARD_PIECES, awkwardText } from '../testing/generators/awkward-text.ts';
import { mermaidDb } from '../testing/imports/mermaid-db.ts';
import {
  mermaidIds,
  printMermaidFlowchart,
  type MermaidFlowchart,
  type MermaidStatement,
} from './print-mermaid.ts';
import { plainText } from './text.ts';

const NAMED: Record<string, string> = { quot: '"', lt: '<', gt: '>', amp: '&' };

/**
 * Returns the drawn text: Mermaid's placeholders for entities are resolved, and `<br/>` is a line
 * end.
 */
function visibleText(text: string): string {
  expect(text.replaceAll('<br/>', '').replaceAll('<br>', '')).not.toMatch(/[<>]/);
  const plain = text.replace(/<br\/?>|ﬂ°(°?)(\w+)¶ß/g, (mark, numeric?: string, name?: string) => {
    if (name === undefined) return '\n';
    return numeric === '°' ? String.fromCodePoint(Number(name)) : (NAMED[name] ?? mark);
  });
  // Removes zero-width spaces, which are invisible.
  return plain.replaceAll('\u200b', '');
}

function expectedText(label: string): string {
  return label
    .split(/\r\n|\n/)
    .map(plainText)
    .join('\n')
    .trim();
}

async function expectMermaidRoundTrip(
  id: string,
  label: string,
  shape: 'rect' | 'round' | 'stadium' | 'cylinder' | 'hexagon',
): Promise<void> {
  const other = `${id}'`;
  const group = `${id}"`;
  const statements: MermaidStatement[] = [
    { kind: 'remark', text: label },
    {
      kind: 'subgraph',
      id: group,
      title: label,
      className: label,
      children: [{ kind: 'vertex', id, label, shape, className: label }],
    },
    { kind: 'vertex', id: other, label: 'plain', shape },
    { kind: 'edge', from: [id], to: [other], label },
  ];
  const chart: MermaidFlowchart = { heading: [label], direction: 'LR', statements };
  const ids = mermaidIds(chart);
  const text = printMermaidFlowchart(chart);
  expect(await mermaid.parse(text)).toEqual({ diagramType: 'flowchart-v2', config: {} });
  const db = await mermaidDb(text);
  const [vertices, edges, subgraphs] = [
    [...db.getVertices().values()],
    db.getEdges(),
    db.getSubGraphs(),
  ];
  expect(vertices.map((vertex) => vertex.id)).toEqual([ids.get(id), ids.get(other)]);
  expect(vertices.some((vertex) => vertex.link !== undefined)).toBe(false);
  expect(visibleText(vertices[0]?.text ?? '').trim()).toBe(expectedText(label));
  expect(edges.map(({ start, end }) => [start, end])).toEqual([[ids.get(id), ids.get(other)]]);
  expect(visibleText(edges[0]?.text ?? '').trim()).toBe(expectedText(label));
  expect(subgraphs.map((subgraph) => [subgraph.id, subgraph.nodes])).toEqual([
    [ids.get(group), [ids.get(id)]],
  ]);
  expect(visibleText(subgraphs[0]?.title ?? '').trim()).toBe(expectedText(label));
}

it('keeps any label as a label, whatever ids and comments contain', async () => {
  const shape = fc.constantFrom('rect', 'round', 'stadium', 'cylinder', 'hexagon');
  await fc.assert(fc.property(awkwardText(), awkwardText(), shape, expectMermaidRoundTrip));
});

it('keeps every awkward text, alone and between words', async () => {
  expect.hasAssertions();
  for (const piece of AWKWARD_PIECES) {
    await expectMermaidRoundTrip(piece, piece, 'rect');
    await expectMermaidRoundTrip(`a ${piece} b`, `a ${piece} b`, 'round');
  }
  for (const label of [
    'style: #fff; "x"',
    'the direction  LR of it',
    '%%{init: {"theme":"dark"}}%%',
    '---\ntitle: x\n---',
    'click a href "x"',
    '1. first',
    '- x',
    'xfa:fa-ban',
  ]) {
    await expectMermaidRoundTrip(label, label, 'stadium');
  }
});
