import { hasHolders } from '../../design/model/schema/endpoint-traits.ts';
import type { ShapeMeaning } from '../../picture/mermaid/view.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts } from '../../design/model/message.ts';
import type { Link } from '../../design/model/topology.ts';
import { oneLine } from '../mermaid/shapes/label-readings.ts';
import type { Chart } from './comparison.ts';
import type { TextEdits, ComparedTexts } from './text-edits.ts';
import { idsOf } from '../../picture/mermaid/ids.ts';

const texts = localizedTexts({
  implied:
    'The line between {from} and {to} is drawn automatically because of where they run, so you cannot delete it separately.',
  holder:
    'VRRP priorities decide which host holds {from}. Change them in the load balancer’s properties.',
  unknownEnd:
    'The line between {from} and {to} was not added, because one of them is not on the canvas.',
});

/** All edges between two shapes, in either direction. */
interface UndirectedEdge {
  readonly ends: readonly [string, string];
  readonly dotted: boolean;
}

/** An edge of the edited text, with the elements that each end refers to. */
interface Line {
  readonly left: readonly string[];
  readonly right: readonly string[];
  /** The labels of its ends, for notes. */
  readonly names: { readonly from: string; readonly to: string };
}

/** Groups the edges of a chart by their two ends. `nameOf` returns the name of an end. */
function undirectedEdgesOf(
  chart: Chart,
  nameOf: (id: string) => string,
): Map<string, UndirectedEdge> {
  const joints = new Map<string, UndirectedEdge>();
  for (const { from, to, stroke } of chart.flowchart.edges) {
    const own = [nameOf(from), nameOf(to)] as const;
    const key = own.toSorted().join('\n');
    const { ends = own, dotted = true } = joints.get(key) ?? {};
    joints.set(key, { ends, dotted: dotted && stroke === 'dotted' });
  }
  return joints;
}

/** Adds, removes and restyles links according to the edges of the edited text. */
export function planEdgeEdits(edit: ComparedTexts): void {
  const { plan, old, edited, before, shapes } = edit;
  const was = undirectedEdgesOf(old, (id) => id);
  // Identifies a shape by its previous ID. New shapes get a prefix, because they can reuse the ID
  // of an old one.
  const stableIdOf = (id: string): string => before.get(id) ?? `new ${id}`;
  const is = undirectedEdgesOf(edited, stableIdOf);
  const byName = new Map([...edited.shapes.values()].map((each) => [stableIdOf(each.id), each]));
  const meaningOf = (name: string) => shapes.get(byName.get(name)?.id ?? '');
  const labelOf = (name: string): string => oneLine(byName.get(name)?.label ?? name);
  const lineOf = ({ ends: [a, b] }: UndirectedEdge): Line => ({
    left: linkableIdsOf(plan.index, meaningOf(a)),
    right: linkableIdsOf(plan.index, meaningOf(b)),
    names: { from: labelOf(a), to: labelOf(b) },
  });

  for (const [key, joint] of was) {
    // A line that was removed together with one of its shapes needs no command.
    if (!is.has(key) && joint.ends.every((end) => byName.has(end)))
      planEdgeRemoval(plan, lineOf(joint));
  }
  // Deleting a host removes its components, although their shapes may remain in the text.
  const isGone = (end: string) =>
    meaningOf(end)?.elements.every((id) => !plan.index.elements.has(id));
  for (const [key, joint] of is) {
    const previous = was.get(key);
    if (previous?.dotted === joint.dotted || joint.ends.some(isGone)) continue;
    if (previous !== undefined) planLinkMode(plan, lineOf(joint), joint.dotted);
    else planNewEdge(plan, lineOf(joint), joint.dotted);
  }
  removeUndrawnLinks(edit, [...is.values()].map(lineOf));
}

/** Returns the components, endpoints or clusters that an edge to a shape refers to. */
function linkableIdsOf(index: TopologyIndex, meaning: ShapeMeaning | undefined): readonly string[] {
  if (meaning === undefined) return [];
  const own = meaning.elements.filter((id) => !index.hosts.has(id) && index.elements.has(id));
  if (own.length > 0) return own;
  return meaning.elements.flatMap((id) => idsOf(index.componentsOnHost.get(id) ?? []));
}

function linksBetween({ topology }: TopologyIndex, { left, right }: Line): readonly Link[] {
  const leads = (from: string, to: string): boolean => left.includes(from) && right.includes(to);
  return topology.links.filter(({ from, to }) => leads(from, to) || leads(to, from));
}

/** Returns the VIP memberships that an edge represents. */
function vipMembershipsBetween({ topology }: TopologyIndex, { left, right }: Line) {
  return topology.endpoints.filter(hasHolders).flatMap(({ id: endpoint, members }) => {
    const other = left.includes(endpoint) ? right : right.includes(endpoint) ? left : [];
    return members.filter((id) => other.includes(id)).map((member) => ({ endpoint, member }));
  });
}

function edgeName({ names }: Line): string {
  return `${names.from} – ${names.to}`;
}

function planEdgeRemoval(plan: TextEdits, line: Line): void {
  const ids = idsOf(linksBetween(plan.index, line));
  const memberships = vipMembershipsBetween(plan.index, line);
  if (ids.length > 0) plan.run({ type: 'remove', ids }, edgeName(line));
  for (const membership of memberships) {
    plan.run({ type: 'leave-endpoint', ...membership }, edgeName(line));
  }
  if (ids.length + memberships.length === 0) plan.addNote(texts.implied, line.names);
}

function planNewEdge(plan: TextEdits, line: Line, dotted: boolean): void {
  const { index } = plan;
  const { left, right } = line;
  // For a shape with several components, passes its host to `connect`, which picks the matching
  // component.
  const [from, to] = [left, right].map(([first, second]) =>
    second === undefined ? first : index.components.get(second)?.host,
  );
  if (from === undefined || to === undefined) return plan.addNote(texts.unknownEnd, line.names);
  if (linksBetween(index, line).length > 0) return planLinkMode(plan, line, dotted);
  const isImplied = left.some((a) => right.some((b) => needsNoLink(index, a, b)));
  if (isImplied || vipMembershipsBetween(index, line).length > 0) return;
  if (plan.run({ type: 'connect', from, to }, edgeName(line)) && dotted)
    planLinkMode(plan, line, dotted);
}

/**
 * Whether two components are connected without a link: the holders of one VIP, a master and its own
 * etcd member, or the members of one cluster.
 */
function needsNoLink(
  { vipsOf, clusterOfMember, components }: TopologyIndex,
  a: string,
  b: string,
): boolean {
  if (vipsOf.get(a)?.some(({ members }) => members.includes(b))) return true;
  const cluster = clusterOfMember.get(a) ?? clusterOfMember.get(b);
  if (cluster === undefined) return false;
  const [left, right] = [components.get(a), components.get(b)];
  if (left?.kind === 'etcd' && right?.kind === 'etcd')
    return clusterOfMember.get(a) === clusterOfMember.get(b);
  return cluster.placement === 'stacked' && left?.host === right?.host;
}

function planLinkMode(plan: TextEdits, line: Line, dotted: boolean): void {
  const mode = dotted ? 'standby' : 'active';
  const links = linksBetween(plan.index, line);
  for (const link of links) {
    if (link.kind !== 'forwards' || link.mode === mode) continue;
    const patch = { mode };
    plan.run({ type: 'update-element', collection: 'links', id: link.id, patch }, edgeName(line));
  }
  if (links.length === 0 && vipMembershipsBetween(plan.index, line).length > 0) {
    plan.noteIfUnchanged(texts.holder, line.names);
  }
}

/**
 * Removes default links of new components that the text does not show. This only applies if the
 * text shows links of that kind.
 */
function removeUndrawnLinks({ plan, made, shapes }: ComparedTexts, lines: readonly Line[]): void {
  const drawn = new Set(idsOf(lines.flatMap((line) => linksBetween(plan.index, line))));
  const visible = new Set(
    [...shapes.values()].flatMap((meaning) => linkableIdsOf(plan.index, meaning)),
  );
  for (const id of made) {
    for (const kind of ['forwards', 'stores-in'] as const) {
      for (const end of ['from', 'to'] as const) {
        const links = plan.index.topology.links.filter(
          (link) => link.kind === kind && link[end] === id,
        );
        const shown = links.filter(({ from, to }) => visible.has(from) && visible.has(to));
        const undrawn = shown.filter((link) => !drawn.has(link.id));
        if (undrawn.length === 0 || undrawn.length === shown.length) continue;
        plan.run({ type: 'remove', ids: idsOf(undrawn) }, id);
      }
    }
  }
}
