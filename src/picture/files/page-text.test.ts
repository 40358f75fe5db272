import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { stubRenderJob } from '../../testing/outputs/doc-job.ts';
import { flowchartOf } from '../../testing/imports/flowchart-reader.ts';
import { topology } from '../../testing/topology-builder.ts';
import { drawView } from '../mermaid/registry.ts';
import { viewIds } from '../mermaid/view.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { downgradeForOldMermaid, restoreInvisibleLinks } from './page-text.ts';

it('tells screen readers what the diagram shows', () => {
  const design = topology('Shop').loadBalancers(2).stacked(1).build();
  const text = stubRenderJob(design).diagram.text;
  expect(text).toMatch(
    /^flowchart TD\naccTitle: Shop · Cluster\naccDescr: Fails if lb-1 is lost: .*\n/,
  );
  expect(stubRenderJob(design, { language: 'zh', noTitle: true }).diagram.text).toContain(
    'accDescr: 2 台负载均衡器、1 个 master、1 个 etcd 成员\n',
  );
  expect(stubRenderJob(topology().build(), { noTitle: true }).diagram.text).not.toContain(
    'accDescr',
  );
});

it('keeps shapes in order with links that every Mermaid knows and does not draw', async () => {
  const text = [
    'flowchart TD',
    '    x["a --- b"]',
    '    a & b -.->|"vrrp"| c & d',
    '    subgraph e',
    '        f ~~~ g ~~~ h',
    '    end',
    '    a ==> f',
    '',
  ].join('\n');
  const known = downgradeForOldMermaid(text);
  expect(known).toContain('        f --- g --- h\n');
  expect(known).toMatch(/ {4}a ==> f\nlinkStyle 4,5 stroke:none\n$/);
  expect(await flowchartOf(known)).toEqual(await flowchartOf(text));
});

it('means the same as the diagram of any design', async () => {
  await fc.assert(
    fc.property(arbitraryTopology(), fc.constantFrom(...viewIds), async (design, view) => {
      const { text } = drawView(indexTopology(design), view, {});
      expect(downgradeForOldMermaid(text)).not.toContain('~~~');
      expect(await flowchartOf(downgradeForOldMermaid(text))).toEqual(await flowchartOf(text));
    }),
  );
});

it('finds the invisible links again after edits that shift their numbers', () => {
  const drawn = 'flowchart TD\na --> b\nb --- c\nc ~~~ d ~~~ e\nf ~~~ g\n';
  const written = downgradeForOldMermaid(drawn);
  expect(restoreInvisibleLinks(written, drawn).trimEnd()).toBe(drawn.trimEnd());
  const edited = written.replace('a --> b\n', '').replace('--- e', '--- new\nf --- h');
  expect(restoreInvisibleLinks(edited, drawn).trimEnd()).toBe(
    'flowchart TD\nb --- c\nc ~~~ d ~~~ new\nf --- h\nf ~~~ g',
  );
});
