// @vitest-environment jsdom
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { awkwardText } from '../../testing/generators/awkward-text.ts';
import { mermaidDb } from '../../testing/imports/mermaid-db.ts';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import {
  detailLevels,
  emptyTopology,
  groupings,
  topologySchema,
  type Topology,
} from '../../design/model/topology.ts';
import { diagramLimits } from './drawing.ts';
import { drawView } from './registry.ts';
import { viewIds } from './view.ts';

/** Arbitrary names, some equal to the shape ids that the views use, to provoke id conflicts. */
const name = fc.oneof(
  awkwardText().map((text) => text.slice(0, 512)),
  fc.constantFrom('a1', 'd1', 'node', 'LB', 'workers', 'etcd', 'end', 'subgraph', '__proto__', ''),
);

/** Broken documents: links to the wrong kind, to missing elements, members of several clusters. */
const anyTopology: fc.Arbitrary<Topology> = fc
  .record({
    names: fc.array(name, { minLength: 1, maxLength: 12 }),
    domains: fc.array(fc.tuple(fc.constantFrom('region', 'zone', 'rack'), fc.nat(5)), {
      maxLength: 5,
    }),
    hosts: fc.array(fc.option(fc.nat(5), { nil: undefined }), { maxLength: 6 }),
    components: fc.array(
      fc.tuple(fc.constantFrom('load-balancer', 'control-plane', 'etcd', 'worker'), fc.nat(6)),
      { maxLength: 12 },
    ),
    clusters: fc.array(
      fc.tuple(fc.constantFrom('stacked', 'external'), fc.array(fc.nat(12), { maxLength: 5 })),
      { maxLength: 3 },
    ),
    endpoints: fc.array(
      fc.tuple(
        fc.constantFrom('vip', 'kube-vip', 'cloud-lb', 'dns', 'direct'),
        fc.array(fc.nat(12), { maxLength: 4 }),
        name,
      ),
      { maxLength: 4 },
    ),
    links: fc.array(
      fc.tuple(fc.nat(18), fc.nat(18), fc.constantFrom('active', 'standby', 'stores-in')),
      { maxLength: 20 },
    ),
  })
  .map(({ names, domains, hosts, components, clusters, endpoints, links }) => {
    let at = 0;
    const nextName = (): string => names[at++ % names.length] ?? '';
    const target = (n: number): string =>
      n < 12 ? `c${n}` : n < 15 ? `cluster${n - 12}` : `endpoint${n - 15}`;
    return topologySchema.parse({
      ...emptyTopology('any'),
      // Each parent comes before its child, because documents with circular parents are rejected.
      failureDomains: domains.map(([kind, parent], n) => ({
        id: `domain${n}`,
        kind,
        name: nextName(),
        ...(parent < n ? { parent: `domain${parent}` } : {}),
      })),
      hosts: hosts.map((domain, n) => ({
        id: `host${n}`,
        name: nextName(),
        addresses: n % 2 === 0 ? [nextName().slice(0, 100)] : [],
        ...(domain === undefined ? {} : { failureDomain: `domain${domain}` }),
      })),
      components: components.map(([kind, host], n) => ({
        id: `c${n}`,
        kind,
        host: `host${host}`,
        name: nextName(),
      })),
      etcdClusters: clusters.map(([placement, members], n) => ({
        id: `cluster${n}`,
        name: nextName(),
        placement,
        members: members.map((member) => ({ component: `c${member}` })),
      })),
      endpoints: endpoints.map(([kind, members, address], n) => ({
        id: `endpoint${n}`,
        kind,
        name: nextName(),
        address,
        members: members.map((member) => `c${member}`),
      })),
      links: links.map(([from, to, mode], n) => ({
        id: `link${n}`,
        from: target(from),
        to: target(to),
        ...(mode === 'stores-in' ? { kind: 'stores-in' } : { kind: 'forwards', mode }),
      })),
    });
  });

/** The elements of the text, counted from its lines. */
function countDeclared(text: string): { boxes: number; vertices: number; edges: number } {
  const lines = text.split('\n').map((line) => line.trim());
  const isEdge = (line: string): boolean =>
    / (?:<?-[-.]+>?|-{3,})(?:\|[^|]*\|)? /.test(withoutLabels(line));
  const withoutLabels = (line: string): string => line.replace(/"[^"]*"/g, '');
  const isPair = (line: string): boolean => / --- [\w-]+\[\(/.test(withoutLabels(line));
  const edges = lines
    .filter(isEdge)
    .map((line) => withoutLabels(line).split(/ [<>.-]+(?:\|[^|]*\|)? /));
  const sequences = lines.filter((line) => withoutLabels(line).includes(' ~~~ '));
  return {
    boxes: lines.filter((line) => line.startsWith('subgraph ')).length,
    vertices: new Set(
      lines
        .filter(
          (line) =>
            line !== '' &&
            (!isEdge(line) || isPair(line)) &&
            !sequences.includes(line) &&
            !/^(?:flowchart|direction|subgraph|end$|class(?:Def)? |acc(?:Title|Descr):|%%)/.test(
              line,
            ),
        )
        .flatMap((line) => (isPair(line) ? withoutLabels(line).split(' --- ') : line))
        .map((line) => /^[\w-]+/.exec(line)?.[0]),
    ).size,
    edges: [
      ...edges.map((sides) =>
        sides.reduce((product, side) => product * side.split(' & ').length, 1),
      ),
      ...sequences.map((line) => withoutLabels(line).split(' ~~~ ').length - 1),
    ].reduce((sum, count) => sum + count, 0),
  };
}

it('Mermaid reads the diagram of any design correctly', async () => {
  await fc.assert(
    fc.property(
      anyTopology,
      fc.constantFrom(...viewIds),
      fc.record({
        language: fc.constantFrom('en', 'zh'),
        detail: fc.constantFrom(...detailLevels),
        grouping: fc.constantFrom(...groupings),
        colours: fc.boolean(),
      }),
      async (design, view, options) => {
        const { text } = drawView(indexTopology(design), view, options);
        const db = await mermaidDb(text);
        const boxes = new Set(db.getSubGraphs().map(({ id }) => id));
        expect({
          boxes: boxes.size,
          vertices: [...db.getVertices().keys()].filter((id) => !boxes.has(id)).length,
          edges: db.getEdges().length,
        }).toEqual(countDeclared(text));
        const spacing =
          /^%%\{init: \{"layout":"dagre",\S+,"flowchart":\{(?:"subGraphTitleMargin":\{[\w":,]+\},)?(?:"\w+":\d+,?){2,5}\} \} \}%%$/m;
        expect(text.replace(spacing, '')).not.toMatch(/^\s*(?:click|linkStyle|style|%%\{)/m);
        expect(text).not.toMatch(/<(?!br\/>|-)/);
      },
    ),
  );
});

function nestedRacks(depth: number) {
  const builder = topology().domain('zone', 'd0');
  for (let n = 1; n < depth; n += 1) builder.domain('rack', `d${n}`, `d${n - 1}`);
  return builder.stacked(3, { in: [`d${depth - 1}`] });
}

// Cluster needs the verdict, which takes minutes at this depth.
it.each(viewIds.filter((view) => view !== 'cluster'))('draws 5,000 nested racks in %s', (view) => {
  const { text } = drawView(indexTopology(nestedRacks(5_000).build()), view, { language: 'en' });
  expect(text.length).toBeLessThanOrEqual(diagramLimits.characters);
});

it('stays within what Mermaid draws for designs of any size', async () => {
  const wide = topology().zones(3).loadBalancers(40).stacked(300).workers(300).vip('10.0.0.1');
  const long = topology()
    .zones(2)
    .controlPlanes(150)
    .externalEtcd(150)
    .with((document) => {
      for (const list of [document.hosts, document.components, document.failureDomains]) {
        for (const element of list) element.name = `#<"${element.name}`.padEnd(300, '#');
      }
    });
  for (const design of [wide, long, nestedRacks(200)].map((builder) =>
    indexTopology(builder.build()),
  )) {
    const drawn = viewIds.map((view) => drawView(design, view, { language: 'en' }));
    for (const { text } of drawn) {
      expect(text.length).toBeLessThanOrEqual(diagramLimits.characters);
      const db = await mermaidDb(text);
      expect(db.getEdges().length).toBeLessThanOrEqual(diagramLimits.edges);
    }
    // The diagram has a note exactly if the design was so large that it was summarised.
    const [cluster] = drawn;
    const wasTooLarge = design.hosts.size > 100;
    expect((cluster?.notes.length ?? 0) > 0).toBe(wasTooLarge);
  }
});
