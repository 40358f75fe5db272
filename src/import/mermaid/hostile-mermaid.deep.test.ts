import { beforeAll, describe, expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import { parseTopology } from '../../design/model/parsing/parse-topology.ts';
import type { ImportCandidate } from '../import-candidate.ts';
import { importMermaidFile } from './mermaid-file.ts';
import { parseFlowchart } from './parse/flowchart-parser.ts';

async function importLines(...lines: string[]): Promise<ImportCandidate> {
  const [only] = await importMermaidFile(lines.join('\n'), 'hostile.mmd');
  if (only === undefined) throw new Error('no candidate');
  return only;
}

async function topologyOf(...lines: string[]) {
  const { result } = await importLines(...lines);
  if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
  expect(parseTopology(result.design.topology)).toMatchObject({ ok: true });
  return result.design;
}

async function failureOf(...lines: string[]): Promise<string> {
  const { result } = await importLines(...lines);
  if (result.ok) throw new Error('was read');
  const { line, column, message } = result.failure;
  return `${line ?? '-'}:${column ?? '-'} ${renderMessage(message, 'en')}`;
}

beforeAll(async () => {
  // Loads Mermaid, which takes a while on a busy machine.
  await parseFlowchart('flowchart LR\n a');
});

describe('hostile Mermaid', () => {
  it('runs no callback, follows no link and changes no settings', async () => {
    const before = Object.keys(globalThis).length;
    const { topology } = await topologyOf(
      '---',
      'config:',
      '  securityLevel: loose',
      '---',
      '%%{init: {"securityLevel": "loose", "htmlLabels": true, "maxTextSize": 9e9}}%%',
      'flowchart LR',
      'lb[LB] --> m1["<img src=x onerror=globalThis.hit=1>master1<script>globalThis.hit=1</script>"]',
      'click m1 call alert("x") "tip"',
      'click lb href "javascript:globalThis.hit=1"',
    );
    expect(topology.components.map(({ kind }) => kind)).toEqual(['load-balancer', 'control-plane']);
    expect(JSON.stringify(topology)).not.toMatch(/<script|onerror|javascript:/);
    expect(Object.keys(globalThis)).toHaveLength(before);
  });

  it('accepts ids that are also properties of objects', async () => {
    const { shapes, topology } = await topologyOf(
      'flowchart LR',
      'toString[LB] --> constructor[master1] & hasOwnProperty[master2]',
      'subgraph valueOf[Zone A]',
      '  constructor',
      'end',
    );
    expect(shapes.map(({ node }) => node)).toEqual([
      'toString',
      'constructor',
      'hasOwnProperty',
      'valueOf',
    ]);
    expect(topology.failureDomains).toHaveLength(1);
    const proto = await importLines('flowchart LR', '__proto__[LB] --> m[master1]');
    expect(proto.result).toHaveProperty('ok');
  });

  it('refuses oversized texts immediately, with the limit', async () => {
    const deep = Array.from({ length: 1_000 }, (_, n) => `subgraph s${n}`);
    expect(await failureOf('flowchart LR', ...deep, 'a', ...deep.map(() => 'end'))).toMatch(
      'The limits are 2000 shapes, 2000 lines and 500 subgraphs',
    );
    const deeper = deep.slice(0, 100);
    expect(await failureOf('flowchart LR', ...deeper, 'a', ...deeper.map(() => 'end'))).toMatch(
      'subgraphs are nested too deeply. The limit is 60 levels',
    );
    expect(await failureOf('flowchart LR', 'a'.repeat(300_000))).toMatch('The limit is 200000');
    expect(await failureOf('flowchart LR', `a[${'b'.repeat(5_000)}]`)).toMatch(/^2:- This line/);
  });

  it('reports line and column of an error', async () => {
    expect(await failureOf('', '%% note', 'flowchart LR', 'a --> b', 'b --> c[open')).toMatch(
      /^5:\d+ Mermaid syntax error here/,
    );
    expect(await failureOf('sequenceDiagram', 'A->>B: hi')).toMatch(/^1:- .*a sequence diagram/);
  });

  it('limits the elements that a count can create', async () => {
    const many = Array.from({ length: 200 }, (_, n) => `m${n}[Kubernetes master x64]`);
    const { topology, notes } = await topologyOf('flowchart LR', ...many, 'm0 --> m1');
    expect(topology.hosts.length).toBeLessThanOrEqual(3_100);
    expect(notes.map((note) => renderMessage(note, 'en')).join()).toMatch('too large');
  });
});
