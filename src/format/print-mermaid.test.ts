// @vitest-environment jsdom
import mermaid from 'mermaid-11';
import { beforeAll, describe, expect, it } from 'vitest';
import {
  mermaidIds,
  printMermaidFlowchart,
  type MermaidFlowchart,
  type MermaidStatement,
} from './print-mermaid.ts';
import { UnprintableError } from './text.ts';

interface ParsedVertex {
  id: string;
  text: string;
  type?: string;
  classes: string[];
  link?: string;
}
interface ParsedEdge {
  start: string;
  end: string;
  text: string;
  type: string;
  stroke: string;
  length: number;
}
interface ParsedSubgraph {
  id: string;
  title: string;
  nodes: string[];
}
interface Parsed {
  vertices: ParsedVertex[];
  edges: ParsedEdge[];
  subgraphs: ParsedSubgraph[];
}

/** Returns the chart as Mermaid itself reads it. */
async function parseWithMermaid(text: string): Promise<Parsed> {
  const diagram = await mermaid.mermaidAPI.getDiagramFromText(text);
  expect(diagram.type).toBe('flowchart-v2');
  const db = diagram.db as unknown as {
    getVertices(): Map<string, ParsedVertex>;
    getEdges(): ParsedEdge[];
    getSubGraphs(): ParsedSubgraph[];
  };
  return {
    vertices: [...db.getVertices().values()],
    edges: db.getEdges(),
    subgraphs: db.getSubGraphs(),
  };
}

beforeAll(() => {
  mermaid.initialize({ startOnLoad: false, maxTextSize: 1_000_000, maxEdges: 5000 });
});

const seedLike: MermaidFlowchart = {
  heading: ['Stacked etcd'],
  direction: 'LR',
  statements: [
    {
      kind: 'subgraph',
      id: 'node1',
      children: [
        {
          kind: 'subgraph',
          id: 'master1',
          direction: 'TB',
          children: [
            { kind: 'vertex', id: 'a1', label: 'api server', shape: 'stadium' },
            { kind: 'vertex', id: 'c1', label: 'controller-manager', shape: 'round' },
          ],
        },
        { kind: 'vertex', id: 'd1', label: 'etcd', shape: 'cylinder', className: 'dbclass' },
        { kind: 'edge', from: ['master1'], to: ['d1'], head: 'open' },
      ],
    },
    { kind: 'remark', text: 'Clients' },
    { kind: 'vertex', id: 'LB' },
    { kind: 'edge', from: ['LB'], to: ['master1', 'm2'], minLength: 2 },
    { kind: 'edge', from: ['LB'], to: ['m2'], line: 'dotted', label: 'standby' },
    { kind: 'edge', from: ['LB'], to: ['LB2'], line: 'thick', head: 'both', label: 'VRRP: 51' },
  ],
  classes: [
    {
      name: 'dbclass',
      styles: [
        ['fill', '#f96'],
        ['stroke-width', '2px'],
      ],
    },
  ],
};

describe('printMermaidFlowchart', () => {
  it('prints plain words without quotes, and quotes the rest', () => {
    expect(printMermaidFlowchart(seedLike)).toBe(
      [
        '%% Stacked etcd',
        'flowchart LR',
        'subgraph node1',
        '  subgraph master1',
        '    direction TB',
        '    a1([api server])',
        '    c1(controller-manager)',
        '  end',
        '  d1[(etcd)]:::dbclass',
        '  master1 --- d1',
        'end',
        '%% Clients',
        'LB',
        'LB ---> master1 & m2',
        'LB -.->|standby| m2',
        'LB <==>|"VRRP: 51"| LB2',
        'classDef dbclass fill:#f96,stroke-width:2px',
        '',
      ].join('\n'),
    );
  });

  it('gives Mermaid the intended diagram', async () => {
    const { vertices, edges, subgraphs } = await parseWithMermaid(printMermaidFlowchart(seedLike));
    expect(vertices.map(({ id, text, type }) => [id, text, type])).toEqual(
      expect.arrayContaining([
        ['a1', 'api server', 'stadium'],
        ['c1', 'controller-manager', 'round'],
        ['d1', 'etcd', 'cylinder'],
      ]),
    );
    expect(vertices.find(({ id }) => id === 'd1')?.classes).toEqual(['dbclass']);
    expect(
      edges.map(({ start, end, type, stroke, length, text }) => [
        start,
        end,
        type,
        stroke,
        length,
        text,
      ]),
    ).toEqual([
      ['master1', 'd1', 'arrow_open', 'normal', 1, ''],
      ['LB', 'master1', 'arrow_point', 'normal', 2, ''],
      ['LB', 'm2', 'arrow_point', 'normal', 2, ''],
      ['LB', 'm2', 'arrow_point', 'dotted', 1, 'standby'],
      ['LB', 'LB2', 'double_arrow_point', 'thick', 1, 'VRRP: 51'],
    ]);
    expect(subgraphs.map(({ id }) => id)).toEqual(['master1', 'node1']);
  });

  it('prints every kind of line, head and length correctly for Mermaid', async () => {
    for (const line of ['solid', 'dotted', 'thick'] as const) {
      for (const head of ['arrow', 'open', 'both'] as const) {
        for (const minLength of [1, 3]) {
          const edge = { kind: 'edge', from: ['o'], to: ['x'], line, head, minLength } as const;
          const [found, ...rest] = (
            await parseWithMermaid(printMermaidFlowchart({ direction: 'TD', statements: [edge] }))
          ).edges;
          expect(rest).toEqual([]);
          expect(found).toMatchObject({
            type: { arrow: 'arrow_point', open: 'arrow_open', both: 'double_arrow_point' }[head],
            stroke: { solid: 'normal', dotted: 'dotted', thick: 'thick' }[line],
            length: minLength,
          });
        }
      }
    }
  });

  it('accepts Mermaid keywords as ids, alone and before a hyphen', async () => {
    const words =
      'end default subgraph graph flowchart flowchart-elk swimlane-beta click class classDef style linkStyle interpolate href call direction accTitle accDescr _self _blank _parent _top LR RL TB BT TD BR v o x xx ox constructor __proto__ prototype toString 1 12a END Default title theme'.split(
        ' ',
      );
    for (const word of words) {
      for (const id of [word, `${word}-1`, `${word}_1`, `a-${word}`, `${word}1`]) {
        const statements: MermaidStatement[] = [
          { kind: 'vertex', id, label: 'etcd', shape: 'cylinder' },
          { kind: 'edge', from: ['LB', id], to: [id, 'LB'], head: 'open' },
        ];
        const chart: MermaidFlowchart = { direction: 'LR', statements };
        const printed = mermaidIds(chart).get(id);
        const { vertices, edges } = await parseWithMermaid(printMermaidFlowchart(chart));
        expect(vertices.map((vertex) => vertex.id).toSorted()).toEqual(['LB', printed].toSorted());
        expect(edges).toHaveLength(4);
      }
    }
  });

  it('leaves no directive and no tag in a comment', () => {
    const text = '%%{init: {"theme": "dark"}}%% <b>';
    const chart: MermaidFlowchart = { direction: 'LR', statements: [{ kind: 'remark', text }] };
    expect(printMermaidFlowchart(chart)).toBe(
      'flowchart LR\n%% ％％(init: ("theme": "dark"))％％ (b)\n',
    );
  });

  it('keeps different ids different', () => {
    const statements = ['主', '控', 'a b', 'a-b', 'A-B'].map(
      (id) => ({ kind: 'vertex', id }) as const,
    );
    expect([...mermaidIds({ direction: 'LR', statements }).values()]).toEqual([
      'n',
      'n-2',
      'a-b',
      'a-b-2',
      'A-B-3',
    ]);
  });

  it('refuses invalid styles and lengths', () => {
    const styled =
      (value: string): (() => string) =>
      () =>
        printMermaidFlowchart({
          direction: 'LR',
          statements: [],
          classes: [{ name: 'x', styles: [['fill', value]] }],
        });
    expect(styled('red;click a b')).toThrow(UnprintableError);
    expect(styled('url(https://x)')).toThrow(UnprintableError);
    const long = { kind: 'edge', from: ['a'], to: ['b'], minLength: 11 } as const;
    expect(() => printMermaidFlowchart({ direction: 'LR', statements: [long] })).toThrow(
      UnprintableError,
    );
  });
});
