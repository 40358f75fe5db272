import { groupBy } from '../../design/model/utils/group-by.ts';
import type { Flowchart, FlowchartEdge, FlowchartVertex, StatedFacts } from '../flowchart.ts';
import { indexSubgraphNesting } from '../mermaid/simplify/outline.ts';
import { parseWorkerCount } from '../mermaid/own-views/view-habits.ts';

/** A vertex or subgraph of a text. */
export interface TextShape {
  readonly id: string;
  readonly box: boolean;
  readonly label: string;
  /** Id of the subgraph around it. */
  readonly parent: string | undefined;
  readonly shape: FlowchartVertex['shape'] | 'box';
  readonly classes: readonly string[];
  readonly stated?: StatedFacts | undefined;
}

export interface Chart {
  readonly flowchart: Flowchart;
  /** Subgraphs come before their contents. */
  readonly shapes: ReadonlyMap<string, TextShape>;
  readonly children: ReadonlyMap<string, readonly TextShape[]>;
  readonly edgesOf: ReadonlyMap<string, readonly FlowchartEdge[]>;
}

export function indexFlowchart(flowchart: Flowchart): Chart {
  const { boxes, boxOf } = indexSubgraphNesting(flowchart);
  const shapes = new Map<string, TextShape>();
  for (const { id, title, parent } of boxes.values()) {
    shapes.set(id, { id, box: true, label: title, parent, shape: 'box', classes: [] });
  }
  for (const vertex of flowchart.vertices) {
    const { id, stated } = vertex;
    // An unnamed component (`on cp-1`) uses its ID as the label, so that renaming its host is not
    // seen as renaming it.
    const label = stated?.isUnnamed === true ? id : vertex.label;
    shapes.set(id, { ...vertex, box: false, label, parent: boxOf.get(id) });
  }
  const children = groupBy([...shapes.values()], ({ parent }) => parent);
  const edgesOf = new Map<string, FlowchartEdge[]>();
  for (const edge of flowchart.edges)
    for (const end of new Set([edge.from, edge.to]))
      edgesOf.set(end, [...(edgesOf.get(end) ?? []), edge]);
  return { flowchart, shapes, children, edgesOf };
}

/** The differences between the shapes of two texts. */
export interface ShapeDifferences {
  /** Maps ids in the edited text to ids in the previous text, for shapes that are the same. */
  readonly before: ReadonlyMap<string, string>;
  readonly added: readonly TextShape[];
  readonly removed: readonly TextShape[];
}

/** The id that a shape had before the edit. Null for a new shape, and undefined for none. */
export function earlierIdOf(
  before: ShapeDifferences['before'],
  id: string | undefined,
): string | null | undefined {
  return id && (before.get(id) ?? null);
}

/** Matches the shapes of two texts by id, or else by their contents, location and edges. */
export function compareCharts(old: Chart, edited: Chart): ShapeDifferences {
  const before = new Map<string, string>();
  const strays = new Set<string>();
  for (const shape of edited.shapes.values()) {
    const known = old.shapes.get(shape.id);
    if (known === undefined) continue;
    // If the id of a subgraph was its title and the title has changed, edges still use the old id,
    // which Mermaid reads as a new shape.
    if (known.box && !shape.box && shape.label === shape.id) strays.add(shape.id);
    else before.set(shape.id, shape.id);
  }
  const isUnmatched = (shape: TextShape): boolean => !before.has(shape.id);
  let removed = [...old.shapes.values()].filter(isUnmatched);
  let added = [...edited.shapes.values()].filter(
    (shape) => isUnmatched(shape) && !strays.has(shape.id),
  );
  // If a role has equally many removed and added shapes, pairs them in order. A “Replace all”
  // changes IDs and names together, but keeps the order.
  const roleKeyOf = ({ stated, label }: TextShape): string =>
    stated && parseWorkerCount(label) === undefined ? `${stated.roles[0]} ${stated.isUnnamed}` : '';
  for (const [role, shapes] of groupBy(added, roleKeyOf)) {
    const olds = removed.filter((each) => roleKeyOf(each) === role);
    if (role === '' || olds.length !== shapes.length) continue;
    for (const [at, { id }] of shapes.entries()) before.set(id, olds[at]!.id);
    removed = removed.filter((each) => !olds.includes(each));
  }
  added = added.filter(isUnmatched);
  const mayBeRenamed = (a: TextShape, b: TextShape) => mayBeRenamedShape(old, edited, before, a, b);
  // Outer subgraphs first, because their contents can be matched by location afterwards.
  for (const shape of added) {
    const [match, second] = removed.filter((each) => mayBeRenamed(each, shape));
    if (!match || second || added.filter((rival) => mayBeRenamed(match, rival)).length > 1)
      continue;
    before.set(shape.id, match.id);
    removed = removed.filter((each) => each !== match);
    added = added.filter(isUnmatched);
  }
  for (const id of strays) before.set(id, id);
  removed = removed.filter(({ id }) => !strays.has(id));
  return { before, added, removed };
}

function mayBeRenamedShape(
  old: Chart,
  edited: Chart,
  before: ReadonlyMap<string, string>,
  a: TextShape,
  b: TextShape,
): boolean {
  if (a.shape !== b.shape || a.parent !== earlierIdOf(before, b.parent)) return false;
  if (a.stated?.roles[0] !== b.stated?.roles[0]) return false;
  if (a.box) {
    // A “Replace all” of a host's name also changes the ids of the boxes inside it.
    const inside = new Set(
      (old.children.get(a.id) ?? []).flatMap(({ id }) => [id, id.replace(a.id, b.id)]),
    );
    const kept = (edited.children.get(b.id) ?? []).filter(({ id }) => inside.has(id));
    return kept.length > 0;
  }
  return (
    neighboursKey(old, a.id, (id) => id) ===
    neighboursKey(edited, b.id, (id) => before.get(id) ?? '')
  );
}

function neighboursKey(chart: Chart, id: string, nameOf: (id: string) => string): string {
  return (chart.edgesOf.get(id) ?? [])
    .map(({ from, to }) => (from === id ? `>${nameOf(to)}` : `<${nameOf(from)}`))
    .toSorted()
    .join('\n');
}
