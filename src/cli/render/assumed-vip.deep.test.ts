import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { isUnknown } from '../../design/model/provenance/unknown-facts.ts';
import { readFlowchart } from '../../import/mermaid/read-flowchart.ts';
import { drawView } from '../../picture/mermaid/registry.ts';
import { flowchartOf } from '../../testing/imports/flowchart-reader.ts';
import { topology } from '../../testing/topology-builder.ts';

it.each(['en', 'zh'] as const)(
  'an assumed VIP stays open after an import (%s)',
  async (language) => {
    const design = topology().zones(3).loadBalancers(2).stacked(3).workers(1).build();
    design.checks.unknown = [{ fact: 'load-balancers' }];
    const { text } = drawView(indexTopology(design), 'cluster', { language });
    expect(text).toMatch(/-->\|.*VIP/);
    const read = readFlowchart(await flowchartOf(text), 'page').design;
    expect(read.topology.checks.leftOut).toBeUndefined();
    expect(read.topology.endpoints).toEqual([]);
    expect(isUnknown(read.topology, 'load-balancers')).toBe(true);
    expect(drawView(indexTopology(read.topology), 'cluster', { language }).text).toBe(text);
  },
);
