import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import { parseTopology } from '../../design/model/parsing/parse-topology.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { Flowchart } from '../flowchart.ts';
import type { ImportedDesign } from '../importer.ts';
import { parseCorrectedKind, readingNames, type Correction } from './corrections.ts';
import { readFlowchart } from './read-flowchart.ts';
import { parseFlowchart } from './parse/flowchart-parser.ts';

async function parseLines(...lines: string[]): Promise<Flowchart> {
  const parsed = await parseFlowchart(lines.join('\n'));
  if (!parsed.ok) throw new Error(renderMessage(parsed.message, 'en'));
  return parsed.flowchart;
}

function readCorrected(chart: Flowchart, corrections: readonly Correction[]): ImportedDesign {
  const reading = readFlowchart(chart, 'corrected', corrections);
  if (!reading.ok) throw new Error(renderMessage(reading.message, 'en'));
  return reading.design;
}

/** `host [zone]: kinds` for each host. */
function hostSummariesOf({ hosts, components, failureDomains }: Topology): string[] {
  return hosts.map((host) => {
    const zone = failureDomains.find(({ id }) => id === host.failureDomain)?.name ?? '';
    const on = components.filter((component) => component.host === host.id);
    return `${host.name} [${zone}]: ${on.map(({ kind }) => kind).join(' ')}`;
  });
}

let chart: Flowchart;
beforeAll(async () => {
  chart = await parseLines(
    'flowchart TB',
    'lb[Load balancer] --> m1[master1] & m2[master2]',
    'subgraph a[Zone A]',
    '  m1',
    'end',
    'subgraph b[Machine B]',
    '  m2',
    '  e[(etcd)]',
    'end',
    'x[Storage box]',
  );
});

describe('corrections of an import', () => {
  it('turns a note into a component, and a component into a note', () => {
    const { topology, shapes, kept } = readCorrected(chart, [
      { node: 'x', as: 'worker' },
      { node: 'e', as: 'note' },
    ]);
    expect(hostSummariesOf(topology)).toContain('storage-box []: worker');
    expect(topology.etcdClusters).toEqual([]);
    expect(shapes.find(({ node }) => node === 'x')).toMatchObject({
      readAs: 'worker',
      confidence: 'sure',
      alternatives: [],
    });
    expect(shapes.find(({ node }) => node === 'e')?.readAs).toBe('note');
    expect(kept).toContain('etcd');
  });

  it('makes one shape a host with several programs, or several hosts', () => {
    const { topology } = readCorrected(chart, [
      { node: 'm1', as: 'master+etcd' },
      { node: 'x', as: 'worker', count: 3 },
      { node: 'e', as: 'note' },
    ]);
    expect(hostSummariesOf(topology)).toEqual([
      'load-balancer []: load-balancer',
      'master1 [Zone A]: control-plane etcd',
      'machine-b []: control-plane',
      'storage-box-1 []: worker',
      'storage-box-2 []: worker',
      'storage-box-3 []: worker',
    ]);
    expect(topology.links.filter(({ kind }) => kind === 'forwards')).toHaveLength(2);
  });

  it('makes a box a zone or a host, or neither', () => {
    const zone = readCorrected(chart, [{ node: 'b', as: 'zone' }]).topology;
    expect(hostSummariesOf(zone)).toContain('master2 [Machine B]: control-plane');
    const host = readCorrected(chart, [{ node: 'b', as: 'host' }]).topology;
    expect(hostSummariesOf(host)).toContain('machine-b []: control-plane etcd');
    const group = readCorrected(chart, [{ node: 'a', as: 'group' }]).topology;
    expect(hostSummariesOf(group)).toContain('master1 []: control-plane');
  });

  it('moves a component to another host or zone', () => {
    const together = readCorrected(chart, [{ node: 'e', host: 'm1' }]).topology;
    expect(hostSummariesOf(together)).toContain('master1 [Zone A]: control-plane etcd');
    const apart = readCorrected(chart, [
      { node: 'b', as: 'host' },
      { node: 'e', host: '' },
    ]).topology;
    expect(hostSummariesOf(apart)).toEqual(expect.arrayContaining(['etcd []: etcd']));
    const moved = readCorrected(chart, [{ node: 'm2', zone: 'a' }]).topology;
    expect(hostSummariesOf(moved)).toContain('machine-b [Zone A]: control-plane etcd');
    const out = readCorrected(chart, [{ node: 'm1', zone: '' }]).topology;
    expect(hostSummariesOf(out)).toContain('master1 []: control-plane');
  });

  it('reads another kind of drawing if the user says what is what', async () => {
    const plain = await parseLines('flowchart LR', 'a[Alpha] --> b[Beta]');
    expect(readFlowchart(plain, 'plain').ok).toBe(false);
    const { topology } = readCorrected(plain, [
      { node: 'a', as: 'lb' },
      { node: 'b', as: 'master' },
    ]);
    expect(topology.links).toEqual([expect.objectContaining({ kind: 'forwards' })]);
  });

  it('accepts only the known words for a reading', () => {
    expect(parseCorrectedKind('LB')).toEqual({ kind: 'parts', parts: ['load-balancer'] });
    expect(parseCorrectedKind('etcd + control-plane')).toMatchObject({
      parts: ['etcd', 'control-plane'],
    });
    for (const wrong of ['', 'etcd+etcd', 'zone+etcd', '__proto__', 'constructor', 'router']) {
      expect(parseCorrectedKind(wrong)).toBeUndefined();
    }
  });

  it('gives a valid design for any corrections', async () => {
    const node = fc.constantFrom('lb', 'm1', 'm2', 'a', 'b', 'e', 'x', 'none', '__proto__');
    const correction = fc.record(
      {
        node,
        as: fc.constantFrom(...readingNames, 'control-plane+etcd', 'nonsense'),
        count: fc.integer({ min: -2, max: 200 }),
        host: fc.oneof(node, fc.constant('')),
        zone: fc.oneof(node, fc.constant('')),
      },
      { requiredKeys: ['node'] },
    );
    await fc.assert(
      fc.property(fc.array(correction, { maxLength: 8 }), (corrections) => {
        const { design } = readFlowchart(chart, 'any', corrections);
        expect(parseTopology(design.topology)).toMatchObject({ ok: true });
        expect(design.shapes).toHaveLength(7);
      }),
    );
  });
});
