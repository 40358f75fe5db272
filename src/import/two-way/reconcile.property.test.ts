import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  arbitraryDesign,
  arbitrarySoundDesign,
} from '../../testing/generators/arbitrary-design.ts';
import { flowchartOf } from '../../testing/imports/flowchart-reader.ts';
import { applyCommand } from '../../design/commands/apply.ts';
import type { Command } from '../../design/commands/command.ts';
import { drawView } from '../../picture/mermaid/registry.ts';
import { viewIds, type ShapeMeaning, type ViewId } from '../../picture/mermaid/view.ts';
import { printMermaidFlowchart, type MermaidStatement } from '../../format/print-mermaid.ts';
import { withMermaidNames, withoutMisleadingNames } from '../../design/graph/host-names.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Flowchart } from '../flowchart.ts';
import { verbatim } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { flattenLayers } from '../mermaid/own-views/layers/flatten-layers.ts';
import { indexFlowchart, type TextShape } from './comparison.ts';
import { reconcileTextEdits, type KnownText } from './reconcile.ts';

const design = fc.oneof(arbitraryDesign, arbitrarySoundDesign);

async function drawAndParseView(topology: Topology, view: ViewId): Promise<KnownText> {
  const drawn = drawView(indexTopology(topology), view, {
    language: 'en',
    ...(view !== 'cluster' && { detail: 'components' }),
  });
  return { flowchart: await flowchartOf(drawn.text), shapes: drawn.shapes };
}

/** The text of a chart, as a person could have written it. */
function printFlowchart(flowchart: Flowchart): string {
  const { shapes, children } = indexFlowchart(flowchart);
  const print = (shape: TextShape): MermaidStatement =>
    shape.box
      ? {
          kind: 'subgraph',
          id: shape.id,
          title: shape.label,
          children: (children.get(shape.id) ?? []).map(print),
        }
      : {
          kind: 'vertex',
          id: shape.id,
          label: shape.label,
          shape:
            shape.shape === 'other' || shape.shape === 'text' || shape.shape === 'box'
              ? 'circle'
              : shape.shape,
        };
  return printMermaidFlowchart({
    direction: flowchart.direction === 'LR' ? 'LR' : 'TD',
    statements: [
      ...[...shapes.values()].filter(({ parent }) => parent === undefined).map(print),
      ...flowchart.edges.map(({ from, to, stroke, arrows, label = '' }): MermaidStatement => ({
        label,
        kind: 'edge',
        from: [from],
        to: [to],
        line: stroke === 'dotted' ? 'dotted' : 'solid',
        head: arrows === 'none' ? 'open' : arrows === 'both' ? 'both' : 'arrow',
      })),
    ],
  });
}

/** The content of a text, whatever its ids are: names, locations, lines. */
function comparableContentOf({ flowchart, shapes }: KnownText): readonly string[] {
  const chart = indexFlowchart(flowchart);
  const key = (id: string | undefined): string =>
    id === undefined ? '' : (shapes.get(id)?.elements.toSorted().join('+') ?? '?');
  const said = [...chart.shapes.values()]
    .filter(({ id }) => shapes.has(id))
    .map(({ id, label, parent }) => `${key(id)} “${label}” in ${key(parent)}`);
  // Flattens the layers, because an edge to a subgraph equals direct edges to its shapes.
  const lines = flattenLayers(flowchart)
    .rest.edges.filter(({ from, to }) => shapes.has(from) && shapes.has(to))
    .map(({ from, to, stroke }) => `${[key(from), key(to)].toSorted().join(' – ')} ${stroke}`);
  return [...new Set([...said, ...lines])].toSorted();
}

/** Returns `id` and the IDs of all shapes nested in it. */
function subtreeIds(flowchart: Flowchart, id: string): ReadonlySet<string> {
  const { children } = indexFlowchart(flowchart);
  const found = new Set([id]);
  for (const each of found) for (const child of children.get(each) ?? []) found.add(child.id);
  return found;
}

function withoutShapes(flowchart: Flowchart, gone: ReadonlySet<string>): Flowchart {
  return {
    ...flowchart,
    vertices: flowchart.vertices.filter(({ id }) => !gone.has(id)),
    edges: flowchart.edges.filter(({ from, to }) => !gone.has(from) && !gone.has(to)),
    subgraphs: flowchart.subgraphs
      .filter(({ id }) => !gone.has(id))
      .map((box) => ({ ...box, members: box.members.filter((id) => !gone.has(id)) })),
  };
}

function editableShapes({
  flowchart,
  shapes,
}: KnownText): (TextShape & { meaning: ShapeMeaning })[] {
  return [...indexFlowchart(flowchart).shapes.values()].flatMap((shape) => {
    const meaning = shapes.get(shape.id);
    return meaning === undefined ? [] : [{ ...shape, meaning }];
  });
}

function applyCommands(topology: Topology, commands: readonly Command[]): Topology {
  const result = applyCommand(topology, { type: 'batch', label: verbatim('all'), commands });
  if (!result.ok) throw new Error(result.reason.text.en);
  return result.topology;
}

const anyView = fc.constantFrom(...viewIds);

it('gives no commands for an unchanged text', async () => {
  await fc.assert(
    fc.property(design, anyView, async (topology, view) => {
      const text = await drawAndParseView(topology, view);
      const again = reconcileTextEdits(
        topology,
        view,
        text,
        await flowchartOf(printFlowchart(text.flowchart)),
      );
      expect(again).toMatchObject({ commands: [], notes: [] });
      expect(again.topology).toBe(topology);
    }),
  );
});

it('renames the element of a label, and nothing else', async () => {
  await fc.assert(
    fc.property(design, anyView, fc.nat(), async (topology, view, pick) => {
      const text = await drawAndParseView(topology, view);
      const shapes = editableShapes(text).filter(({ meaning }) => meaning.names.length > 0);
      const shape = shapes[pick % Math.max(1, shapes.length)];
      fc.pre(shape !== undefined);
      const relabel = <T extends { id: string }>(each: T, change: Partial<T>): T =>
        each.id === shape.id ? { ...each, ...change } : each;
      const edited: Flowchart = {
        ...text.flowchart,
        vertices: text.flowchart.vertices.map((each) => relabel(each, { label: 'Ünï "x"' })),
        subgraphs: text.flowchart.subgraphs.map((each) => relabel(each, { title: 'Ünï "x"' })),
      };
      const result = reconcileTextEdits(
        topology,
        view,
        text,
        await flowchartOf(printFlowchart(edited)),
      );
      expect(result.notes).toEqual([]);
      // The label of a host is not that of a member such as `etcd-1`, which shares the host.
      const index = indexTopology(topology);
      const staysHidden = (id: string): boolean =>
        id !== shape.meaning.elements[0] &&
        withMermaidNames(index).components.get(id)?.name !==
          withoutMisleadingNames(index).components.get(id)?.name;
      const renamed = shape.meaning.names.filter((id) => !staysHidden(id));
      const expected = applyCommands(
        topology,
        renamed.map((id) => ({ type: 'rename', id, name: 'Ünï "x"' })),
      );
      expect(applyCommands(topology, result.commands)).toEqual(expected);
    }),
  );
});

it('removes elements that are missing in the text, with their contents', async () => {
  await fc.assert(
    fc.property(design, anyView, fc.nat(), async (topology, view, pick) => {
      const text = await drawAndParseView(topology, view);
      const shapes = editableShapes(text);
      const shape = shapes[pick % Math.max(1, shapes.length)];
      fc.pre(shape !== undefined);
      const gone = subtreeIds(text.flowchart, shape.id);
      const edited = withoutShapes(text.flowchart, gone);
      const result = reconcileTextEdits(
        topology,
        view,
        text,
        await flowchartOf(printFlowchart(edited)),
      );
      const ids = [...gone].flatMap((id) => {
        const meaning = text.shapes.get(id);
        return meaning === undefined ? [] : meaning.elements;
      });
      // A cluster is kept if its members are also drawn elsewhere, and the text gets a note.
      const isCluster = topology.etcdClusters.some(({ id }) => shape.meaning.elements.includes(id));
      const refused = isCluster && result.notes.length > 0;
      const expected = applyCommands(
        topology,
        refused ? [] : [{ type: 'remove', ids: [...new Set(ids)] }],
      );
      expect(applyCommands(topology, result.commands)).toEqual(expected);
      expect(result.notes.length > 0).toBe(refused);
    }),
  );
});

it('moves hosts and domains to their location in the text', async () => {
  await fc.assert(
    fc.property(design, fc.nat(), fc.nat(), async (topology, pick, place) => {
      const view = 'failure-domains';
      const text = await drawAndParseView(topology, view);
      const index = indexTopology(topology);
      const hosts = editableShapes(text).filter(({ meaning }) =>
        index.hosts.has(meaning.elements[0] ?? ''),
      );
      const zones = editableShapes(text).filter(
        ({ box, meaning }) => box && index.domains.has(meaning.elements[0] ?? ''),
      );
      const host = hosts[pick % Math.max(1, hosts.length)];
      fc.pre(host !== undefined);
      const zone = [undefined, ...zones][place % (zones.length + 1)];
      const edited: Flowchart = {
        ...text.flowchart,
        subgraphs: text.flowchart.subgraphs.map((box) => {
          const members = box.members.filter((id) => id !== host.id);
          const { parent: _, ...rest } = box;
          const around = box.id === host.id ? zone?.id : box.parent;
          return {
            ...rest,
            members: box.id === zone?.id ? [...members, host.id] : members,
            ...(around === undefined ? {} : { parent: around }),
          };
        }),
      };
      // Skips edits that leave a subgraph empty.
      fc.pre(edited.subgraphs.every(({ members }) => members.length > 0));
      const result = reconcileTextEdits(
        topology,
        view,
        text,
        await flowchartOf(printFlowchart(edited)),
      );
      expect(result.notes).toEqual([]);
      const failureDomain = zone?.meaning.elements[0] ?? null;
      const id = host.meaning.elements[0] ?? '';
      expect(applyCommands(topology, result.commands)).toEqual(
        applyCommands(topology, [{ type: 'move-host', host: id, failureDomain }]),
      );
    }),
  );
});

it('adds and removes links to match the text, or says why not', async () => {
  await fc.assert(
    fc.property(
      design,
      anyView,
      fc.array(fc.record({ a: fc.nat(), b: fc.nat(), dotted: fc.boolean() }), { maxLength: 2 }),
      fc.array(fc.nat(), { maxLength: 2 }),
      async (topology, view, drawn, erased) => {
        const text = await drawAndParseView(topology, view);
        const shapes = editableShapes(text);
        const { edges } = text.flowchart;
        const gone = new Set(erased.map((n) => n % Math.max(1, edges.length)));
        const more = drawn.flatMap(({ a, b, dotted }): Flowchart['edges'][number][] => {
          const from = shapes[a % Math.max(1, shapes.length)];
          const to = shapes[b % Math.max(1, shapes.length)];
          if (from === undefined || to === undefined || from === to) return [];
          const stroke = dotted ? 'dotted' : 'normal';
          return [{ from: from.id, to: to.id, stroke, arrows: 'to' }];
        });
        const edited = {
          ...text.flowchart,
          edges: [...edges.filter((_, at) => !gone.has(at)), ...more],
        };
        const flowchart = await flowchartOf(printFlowchart(edited));
        const result = reconcileTextEdits(topology, view, text, flowchart);
        expect(applyCommands(topology, result.commands)).toEqual(result.topology);
        fc.pre(result.notes.length === 0);
        const after = await drawAndParseView(result.topology, view);
        const before = comparableContentOf(text);
        // If the active load balancer leaves its VIP, the dotted arrow of a standby becomes solid.
        const tookOver = (said: string): boolean =>
          result.commands.some(({ type }) => type === 'leave-endpoint') &&
          before.includes(said.replace(/ normal$/, ' dotted'));
        const unsaid = comparableContentOf(after).filter(
          (said) => !before.includes(said) && !tookOver(said),
        );
        expect(more.length > 0 || unsaid.length === 0).toBe(true);
      },
    ),
  );
});

it('reverts an edit of the design if the text is reverted', async () => {
  await fc.assert(
    fc.property(design, anyView, fc.nat(), fc.nat(5), async (topology, view, pick, kind) => {
      const nth = <T>(list: readonly T[]): T | undefined => list[pick % Math.max(1, list.length)];
      const { components, links, hosts } = topology;
      const commands: (Command | undefined)[] = [
        nth(components) && { type: 'rename', id: nth(components)?.id ?? '', name: 'other' },
        nth(hosts) && { type: 'rename', id: nth(hosts)?.id ?? '', name: 'other' },
        nth(links) && { type: 'remove', ids: [nth(links)?.id ?? ''] },
        nth(components) && { type: 'remove', ids: [nth(components)?.id ?? ''] },
        { type: 'add-component', kind: 'load-balancer', target: {} },
        { type: 'add-endpoint', kind: 'dns' },
      ];
      const command = commands[kind];
      fc.pre(command !== undefined);
      const applied = applyCommand(topology, command);
      fc.pre(applied.ok);
      const before = await drawAndParseView(topology, view);
      const wanted = await drawAndParseView(applied.topology, view);
      const result = reconcileTextEdits(topology, view, before, wanted.flowchart);
      fc.pre(result.notes.length === 0);
      expect(comparableContentOf(await drawAndParseView(result.topology, view))).toEqual(
        comparableContentOf(wanted),
      );
    }),
  );
});
