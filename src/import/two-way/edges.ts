import { hasHolders } from '../../design/model/schema/endpoint-traits.ts';
import type { ShapeMeaning } from '../../picture/mermaid/view.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { FlowchartEdge } from '../flowchart.ts';
import { localizedTexts } from '../../design/model/message.ts';
import type { Link } from '../../design/model/topology.ts';
import { oneLine } from '../mermaid/shapes/label-readings.ts';
import type { Chart } from './comparison.ts';
import type { TextEdits, KnownShapes } from './text-edits.ts';

const texts = localizedTexts({
  implied:
    'The line between {from} and {to} follows from their location, so you cannot delete it separately.',
  holder:
    'Priorities decide which host holds {from}. Change them in the load balancer’s properties.',
  unknownEnd:
    'The line between {from} and {to} was not added, because one of them is not on the canvas.',
});

/** All edges between two shapes, in either direction. */
interface UndirectedEdge {
  readonly a: string;
  readonly b: string;
  readonly dotted: boolean;
}

/** Groups the edges of a chart by their two ends. `nameOf` returns the name of an end. */
function undirectedEdgesOf(
  chart: Chart,
  nameOf: (id: string) => string,
): Map<string, UndirectedEdge> {
  const joints = new Map<string, UndirectedEdge>();
  for (const edge of chart.flowchart.edges) {
    const a = nameOf(edge.from);
    const b = nameOf(edge.to);
    const key = undirectedKeyOf(a, b);
    const known = joints.get(key);
    const dotted = isDotted(edge) && (known?.dotted ?? true);
    joints.set(key, { a: known?.a ?? a, b: known?.b ?? b, dotted });
  }
  return joints;
}

function isDotted({ stroke }: FlowchartEdge): boolean {
  return stroke === 'dotted';
}

export interface EdgeEdit extends KnownShapes {
  readonly old: Chart;
  readonly edited: Chart;
  /** Elements that this edit creates. */
  readonly made: ReadonlySet<string>;
}

/** Adds, removes and restyles links according to the edges of the edited text. */
export function planEdgeEdits(edit: EdgeEdit): void {
  const { plan, old, edited, before, shapes, oldShapes } = edit;
  const was = undirectedEdgesOf(old, (id) => id);
  // Identifies a shape by its previous ID. New shapes get a prefix, because they can reuse the ID
  // of an old one.
  const stableIdOf = (id: string): string => before.get(id) ?? `new ${id}`;
  const is = undirectedEdgesOf(edited, stableIdOf);
  const byName = new Map([...edited.shapes.keys()].map((id) => [stableIdOf(id), id]));
  const meaningOf = (name: string): ShapeMeaning | undefined =>
    shapes.get(byName.get(name) ?? '') ?? oldShapes.get(name);
  const labelOf = (name: string): string => {
    const shape = edited.shapes.get(byName.get(name) ?? '') ?? old.shapes.get(name);
    return oneLine(shape?.label ?? name);
  };
  const endLabels = ({ a, b }: UndirectedEdge): { from: string; to: string } => ({
    from: labelOf(a),
    to: labelOf(b),
  });

  for (const [key, joint] of was) {
    if (is.has(key) || hasRemovedEnd(edit, joint)) continue;
    planEdgeRemoval(plan, meaningOf(joint.a), meaningOf(joint.b), endLabels(joint));
  }
  for (const [key, joint] of is) {
    const previous = was.get(key);
    if (previous?.dotted === joint.dotted) continue;
    const a = meaningOf(joint.a);
    const b = meaningOf(joint.b);
    // Skips edges to elements that no longer exist. Deleting a host removes its components,
    // although their shapes may remain in the text.
    if ([a, b].some((each) => each?.elements.every((id) => !plan.index.elements.has(id)))) continue;
    if (previous !== undefined) planLinkMode(plan, a, b, joint.dotted, endLabels(joint));
    else planNewEdge(plan, a, b, joint.dotted, endLabels(joint));
  }
  removeUndrawnLinks(edit, is, byName);
}

function undirectedKeyOf(a: string, b: string): string {
  return [a, b].toSorted().join('\n');
}

/** Whether an end of a line was removed from the text with its shape. */
function hasRemovedEnd({ edited, before }: EdgeEdit, { a, b }: UndirectedEdge): boolean {
  const kept = new Set([...edited.shapes.keys()].map((id) => before.get(id)));
  return !kept.has(a) || !kept.has(b);
}

/** Returns the components, endpoints or clusters that an edge to a shape refers to. */
function linkableIdsOf(index: TopologyIndex, meaning: ShapeMeaning | undefined): readonly string[] {
  if (meaning === undefined) return [];
  const own = meaning.elements.filter((id) => !index.hosts.has(id) && index.elements.has(id));
  if (own.length > 0) return own;
  return meaning.elements.flatMap((id) =>
    (index.componentsOnHost.get(id) ?? []).map((component) => component.id),
  );
}

function linksBetween(
  index: TopologyIndex,
  a: ShapeMeaning | undefined,
  b: ShapeMeaning | undefined,
): readonly Link[] {
  const left = new Set(linkableIdsOf(index, a));
  const right = new Set(linkableIdsOf(index, b));
  return index.topology.links.filter(
    ({ from, to }) => (left.has(from) && right.has(to)) || (right.has(from) && left.has(to)),
  );
}

/**
 * Returns the VIP memberships that an edge represents. An edge between two holders of a VIP
 * represents the membership of the standby.
 */
function vipMembershipsBetween(
  index: TopologyIndex,
  a: ShapeMeaning | undefined,
  b: ShapeMeaning | undefined,
): readonly { readonly endpoint: string; readonly member: string }[] {
  const left = linkableIdsOf(index, a);
  const right = linkableIdsOf(index, b);
  return index.topology.endpoints.flatMap((endpoint) => {
    if (!hasHolders(endpoint)) return [];
    const other = left.includes(endpoint.id) ? right : right.includes(endpoint.id) ? left : [];
    const members = endpoint.members.filter((id) => other.includes(id));
    if (members.length > 0) return members.map((member) => ({ endpoint: endpoint.id, member }));
    const pair = endpoint.members.filter((id) => left.includes(id) || right.includes(id));
    const both = pair.some((id) => left.includes(id)) && pair.some((id) => right.includes(id));
    if (endpoint.kind !== 'vip' || !both) return [];
    const priority = (id: string): number => {
      const component = index.components.get(id);
      return component?.kind === 'load-balancer' ? component.priority : 0;
    };
    const [standby] = pair.toSorted((x, y) => priority(x) - priority(y));
    return standby === undefined ? [] : [{ endpoint: endpoint.id, member: standby }];
  });
}

type Names = { readonly from: string; readonly to: string };

function edgeName({ from, to }: Names): string {
  return `${from} – ${to}`;
}

function planEdgeRemoval(
  plan: TextEdits,
  a: ShapeMeaning | undefined,
  b: ShapeMeaning | undefined,
  names: Names,
): void {
  const links = linksBetween(plan.index, a, b);
  const memberships = vipMembershipsBetween(plan.index, a, b);
  if (links.length > 0)
    plan.run({ type: 'remove', ids: links.map(({ id }) => id) }, edgeName(names));
  for (const membership of memberships) {
    plan.run({ type: 'leave-endpoint', ...membership }, edgeName(names));
  }
  if (links.length + memberships.length === 0) plan.addNote(texts.implied, names);
}

function planNewEdge(
  plan: TextEdits,
  a: ShapeMeaning | undefined,
  b: ShapeMeaning | undefined,
  dotted: boolean,
  names: Names,
): void {
  const from = linkableIdsOf(plan.index, a);
  const to = linkableIdsOf(plan.index, b);
  if (from.length === 0 || to.length === 0) {
    plan.addNote(texts.unknownEnd, names);
    return;
  }
  const known = linksBetween(plan.index, a, b);
  if (known.length === 0) {
    if (
      vipMembershipsBetween(plan.index, a, b).length > 0 ||
      isImplicitEtcdLink(plan.index, from, to)
    ) {
      return;
    }
    // For a shape with several components, passes its host to `connect`, which picks the matching
    // component.
    const connectableId = (meaning: ShapeMeaning | undefined, ids: readonly string[]): string =>
      ids.length === 1 ? (ids[0] ?? '') : (meaning?.elements.at(-1) ?? '');
    const command = {
      type: 'connect',
      from: connectableId(a, from),
      to: connectableId(b, to),
    } as const;
    if (plan.run(command, edgeName(names)) === undefined) return;
  }
  if (dotted || known.length > 0) planLinkMode(plan, a, b, dotted, names);
}

/**
 * Whether an edge shows a connection that needs no link: between a master and its own etcd member,
 * or between members of one cluster.
 */
function isImplicitEtcdLink(
  index: TopologyIndex,
  from: readonly string[],
  to: readonly string[],
): boolean {
  return from.some((a) =>
    to.some((b) => {
      const cluster = index.clusterOfMember.get(a) ?? index.clusterOfMember.get(b);
      if (cluster === undefined) return false;
      const [left, right] = [index.components.get(a), index.components.get(b)];
      if (left?.kind === 'etcd' && right?.kind === 'etcd') {
        return index.clusterOfMember.get(a) === index.clusterOfMember.get(b);
      }
      return cluster.placement === 'stacked' && left?.host === right?.host;
    }),
  );
}

function planLinkMode(
  plan: TextEdits,
  a: ShapeMeaning | undefined,
  b: ShapeMeaning | undefined,
  dotted: boolean,
  names: Names,
): void {
  const mode = dotted ? 'standby' : 'active';
  const links = linksBetween(plan.index, a, b);
  for (const link of links) {
    if (link.kind !== 'forwards' || link.mode === mode) continue;
    const patch = { mode };
    plan.run({ type: 'update-element', collection: 'links', id: link.id, patch }, edgeName(names));
  }
  if (links.length === 0 && vipMembershipsBetween(plan.index, a, b).length > 0) {
    plan.noteIfUnchanged(texts.holder, names);
  }
}

/**
 * Removes default links of new components that the text does not show. This only applies if the
 * text shows links of that kind.
 */
function removeUndrawnLinks(
  { plan, made, shapes }: EdgeEdit,
  joints: ReadonlyMap<string, UndirectedEdge>,
  byName: ReadonlyMap<string, string>,
): void {
  const drawn = new Set<string>();
  for (const { a, b } of joints.values()) {
    const left = shapes.get(byName.get(a) ?? '');
    const right = shapes.get(byName.get(b) ?? '');
    for (const { id } of linksBetween(plan.index, left, right)) drawn.add(id);
  }
  const visible = new Set(
    [...shapes.values()].flatMap((meaning) => linkableIdsOf(plan.index, meaning)),
  );
  for (const id of made) {
    for (const kind of ['forwards', 'stores-in'] as const) {
      for (const end of ['from', 'to'] as const) {
        const links = plan.topology.links.filter((link) => link.kind === kind && link[end] === id);
        const shown = links.filter(({ from, to }) => visible.has(from) && visible.has(to));
        const undrawn = shown.filter((link) => !drawn.has(link.id));
        if (undrawn.length === 0 || undrawn.length === shown.length) continue;
        plan.run({ type: 'remove', ids: undrawn.map((link) => link.id) }, id);
      }
    }
  }
}
