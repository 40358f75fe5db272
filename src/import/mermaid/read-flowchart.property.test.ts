import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { awkwardText } from '../../testing/generators/awkward-text.ts';
import { parseTopology } from '../../design/model/parsing/parse-topology.ts';
import type { Flowchart } from '../flowchart.ts';
import { readFlowchart } from './read-flowchart.ts';

describe('any flowchart', () => {
  const label = fc.oneof(
    fc.constantFrom('etcd', 'master1', 'LB', 'api server', 'keepalived', 'nginx', 'vip', 'kubelet'),
    fc.constantFrom('worker', 'zone a', 'etcd cluster', 'scheduler', 'kube-vip', 'NLB', 'api dns'),
    awkwardText(),
  );
  const id = fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f', '__proto__', 'constructor');
  const chart: fc.Arbitrary<Flowchart> = fc.record({
    direction: fc.constant('TB'),
    vertices: fc.uniqueArray(
      fc.record({
        id,
        label,
        shape: fc.constantFrom('rect', 'round', 'cylinder', 'other'),
        classes: fc.constantFrom([], ['dbclass']),
      }),
      { selector: (vertex) => vertex.id },
    ),
    edges: fc.array(
      fc.record({
        from: fc.oneof(id, fc.constantFrom('x', 'y', 'z')),
        to: fc.oneof(id, fc.constantFrom('x', 'y', 'z')),
        stroke: fc.constantFrom('normal', 'dotted', 'thick'),
        arrows: fc.constantFrom('none', 'to', 'both'),
      }),
      { maxLength: 12 },
    ),
    subgraphs: fc.uniqueArray(
      fc.record({
        id: fc.constantFrom('x', 'y', 'z', 'toString'),
        title: label,
        members: fc.array(fc.oneof(id, fc.constantFrom('x', 'y', 'z', 'toString'))),
      }),
      { selector: (subgraph) => subgraph.id },
    ),
  });

  it('gives a valid design or a refusal, and never throws', async () => {
    await fc.assert(
      fc.property(chart, (flowchart) => {
        const read = readFlowchart(flowchart, 'any');
        fc.pre(read.ok);
        expect(parseTopology(read.design.topology)).toMatchObject({ ok: true });
        const names = read.design.topology.hosts.map(({ name }) => name);
        expect(new Set(names).size).toBe(names.length);
        for (const name of names) {
          expect(name).toMatch(/^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$/);
        }
      }),
    );
  });
});
