import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { importMermaidFile } from '../../import/mermaid/mermaid-file.ts';
import { readFlowchart } from '../../import/mermaid/read-flowchart.ts';
import { flowchartOf } from '../../testing/imports/flowchart-reader.ts';
import { readSampleDocument } from '../../testing/imports/seed-page.ts';
import { drawView } from './registry.ts';

const outlineOf = ({ components, links, etcdClusters }: Topology): string[] =>
  [
    ...components.map(({ kind }) => kind),
    ...links.map(({ kind }) => kind),
    ...etcdClusters.map(({ placement }) => placement),
  ].toSorted();

it.each(['en', 'zh'] as const)(
  'shows everything that the four hand-written diagrams show (%s)',
  async (language) => {
    const views = ['load-balancing', 'traffic', 'cluster', 'cluster'] as const;
    const candidates = await importMermaidFile(readSampleDocument(), 'ha-design.zh.md');
    expect(candidates).toHaveLength(views.length);
    for (const [at, { result }] of candidates.entries()) {
      if (!result.ok) throw new Error('was not read');
      const { topology } = result.design;
      const options = { language, detail: 'components' } as const;
      const { text } = drawView(indexTopology(topology), views[at]!, options);
      const read = readFlowchart(await flowchartOf(text), 'again');
      expect(read.ok).toBe(true);
      expect(outlineOf(read.design.topology)).toEqual(outlineOf(topology));
    }
  },
);
