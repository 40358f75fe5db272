import { describe, expect, it } from 'vitest';
import { renderMessage } from '../../../design/model/message.ts';
import { flowchartLimits, type Flowchart } from '../../flowchart.ts';
import { parseFlowchart } from './flowchart-parser.ts';

async function parseOrThrow(text: string): Promise<Flowchart> {
  const parsed = await parseFlowchart(text);
  if (!parsed.ok) throw new Error(renderMessage(parsed.message, 'en'));
  return parsed.flowchart;
}

async function parseErrorOf(
  text: string,
): Promise<[number | undefined, number | undefined, string]> {
  const parsed = await parseFlowchart(text);
  if (parsed.ok) throw new Error('was read');
  return [parsed.line, parsed.column, renderMessage(parsed.message, 'en')];
}

describe('parseFlowchart', () => {
  it('reads shapes, lines, labels and nesting', async () => {
    const read = await parseOrThrow(
      [
        'flowchart LR',
        'subgraph zone ["Zone #quot;A#quot;"]',
        '  subgraph host',
        '    a1([api server]) & c1(controller)',
        '  end',
        '  d1[(etcd)]:::dbclass',
        'end',
        'LB["负载均衡<br/>10.0.0.1 &amp; #quot;x#quot; #35;1"]',
        'LB ---> host',
        'LB -. "standby" .-> d1',
        'a1 <==> d1',
        'a1 ~~~ c1',
        'host --- d1',
      ].join('\n'),
    );
    expect(read.direction).toBe('LR');
    expect(
      read.vertices.map(({ id, label, shape, classes }) => [id, label, shape, classes]),
    ).toEqual([
      ['a1', 'api server', 'stadium', []],
      ['c1', 'controller', 'round', []],
      ['d1', 'etcd', 'cylinder', ['dbclass']],
      ['LB', '负载均衡\n10.0.0.1 & "x" #1', 'rect', []],
    ]);
    expect(read.edges).toEqual([
      { from: 'LB', to: 'host', stroke: 'normal', arrows: 'to' },
      { from: 'LB', to: 'd1', label: 'standby', stroke: 'dotted', arrows: 'to' },
      { from: 'a1', to: 'd1', stroke: 'thick', arrows: 'both' },
      { from: 'host', to: 'd1', stroke: 'normal', arrows: 'none' },
    ]);
    expect(
      read.subgraphs.map(({ id, title, members, parent }) => [
        id,
        title,
        [...members].sort(),
        parent,
      ]),
    ).toEqual([
      ['host', 'host', ['a1', 'c1'], 'zone'],
      ['zone', 'Zone "A"', ['d1', 'host'], undefined],
    ]);
  });

  it.each([
    ['node-a<div>master</div>', 'node-a\nmaster'],
    ['<p>cp-1</p><hr/><ul><li>api</li><li>etcd</li></ul>', 'cp-1\napi\netcd'],
    ['<table><tr><td>cp-1</td><td>master</td></tr></table>', 'cp-1\nmaster'],
    ['cp<b>-1</b>', 'cp-1'],
    ['master&#45;6 R#amp;#35;D', 'master-6 R&#D'],
  ])('reads the HTML of the label %s', async (html, label) => {
    expect((await parseOrThrow(`flowchart LR\n a["${html}"]`)).vertices[0]?.label).toBe(label);
  });

  it('leaves global variables unchanged', async () => {
    const before = Object.getOwnPropertyNames(globalThis);
    await parseOrThrow('flowchart LR\n a["<b>x</b>"] --> b');
    expect(Object.getOwnPropertyNames(globalThis)).toEqual(before);
    expect('window' in globalThis || 'document' in globalThis).toBe(false);
  });

  it('accepts ids that are also names of object properties', async () => {
    const read = await parseOrThrow(
      'flowchart LR\n subgraph constructor\n __proto__ --> toString\n end\n hasOwnProperty --> __proto__',
    );
    expect(read.vertices.map(({ id }) => id).toSorted()).toEqual([
      '__proto__',
      'hasOwnProperty',
      'toString',
    ]);
    expect(read.subgraphs.map(({ id }) => id)).toEqual(['constructor']);
  });

  it('runs nothing and keeps no markup from a hostile text', async () => {
    const read = await parseOrThrow(
      [
        '%%{init: {"securityLevel": "loose", "maxEdges": 1}}%%',
        'flowchart LR',
        'a["<img src=x onerror=alert(1)>etcd<script>alert(1)</script>"] --> b',
        'b --> c',
        'click a "javascript:alert(1)"',
        'click b call alert(1)',
      ].join('\n'),
    );
    expect(read.vertices.map(({ label }) => label)).toEqual(['etcd', 'b', 'c']);
    expect(read.edges).toHaveLength(2);
  });

  it.each([
    ['flowchart LR\n\n%% comment\n  a --> b\n  c[x --> d\n', 5, 'Mermaid syntax error here'],
    ['---\ntitle: x\n---\nflowchart LR\n  a --> b\n  subgraph s\n', 6, 'is missing its “end”'],
    ['flowchart LR\n a -->\n', 2, 'Mermaid syntax error here'],
  ])('reports the line of the error in %j', async (text, line, reason) => {
    const [at, column, message] = await parseErrorOf(text);
    expect(at).toBe(line);
    expect(column).toBeGreaterThan(0);
    expect(message).toMatch(reason);
  });

  it.each([
    ['', 'no diagram'],
    ['%% nothing', 'no diagram'],
    ['hello world', 'A Mermaid diagram starts with a line'],
    ['sequenceDiagram\n A->>B: x', 'a sequence diagram. Only Mermaid flowcharts'],
    ['flowchart LR\n a@{shape: nope}', 'No such shape'],
    ['x'.repeat(flowchartLimits.characters + 1), '200001 characters'],
    [`flowchart LR\n a["${'x'.repeat(5_000)}"]`, 'This line has 5006 characters'],
    [`flowchart LR\n${'a-->b\n'.repeat(flowchartLimits.edges + 1)}`, 'is too large'],
    [`flowchart LR\n${'subgraph\n'.repeat(501)}${'end\n'.repeat(501)}`, 'is too large'],
  ])('explains what is wrong with %.40j', async (text, expected) => {
    expect((await parseErrorOf(text))[2]).toMatch(expected);
  });
});
