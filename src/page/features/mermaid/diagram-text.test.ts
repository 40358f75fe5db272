import { describe, expect, it } from 'vitest';
import { printMermaidFlowchart } from '../../../format/print-mermaid.ts';
import { countBoxes, flowchartDirectionOf } from './diagram-text.ts';

describe('countBoxes', () => {
  it('counts shapes and subgraphs, and nothing else', () => {
    const text = printMermaidFlowchart({
      title: 'Payments',
      heading: ['subgraph in a remark', 'a["b"]'],
      direction: 'LR',
      statements: [
        { kind: 'vertex', id: 'lb', shape: 'round', label: 'a --> b' },
        {
          kind: 'subgraph',
          id: 'host',
          title: 'master 1',
          direction: 'TD',
          className: 'x',
          children: [
            { kind: 'vertex', id: 'api', shape: 'stadium' },
            { kind: 'vertex', id: 'etcd', shape: 'cylinder', className: 'x' },
            { kind: 'vertex', id: 'bare' },
            { kind: 'vertex', id: 'end' },
          ],
        },
        { kind: 'edge', from: ['lb'], to: ['api', 'etcd'], label: 'x[y]' },
        { kind: 'edge', from: ['api', 'lb'], to: ['etcd'], line: 'dotted', head: 'both' },
        { kind: 'remark', text: 'd[e]' },
      ],
      classes: [{ name: 'x', styles: [['fill', '#f96']] }],
    });
    expect(countBoxes(text)).toBe(6);
    expect(countBoxes(printMermaidFlowchart({ direction: 'LR', statements: [] }))).toBe(0);
  });
});

it.each(['LR', 'TD'] as const)('finds the direction %s below a title', (direction) => {
  const text = printMermaidFlowchart({ title: 'flowchart LR', direction, statements: [] });
  expect(flowchartDirectionOf({ text, description: '', shapes: new Map(), notes: [] })).toBe(
    direction,
  );
});
