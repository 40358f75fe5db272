import type { Command } from '../../design/commands/command.ts';
import { localizedTexts } from '../../design/model/message.ts';
import { oneLine } from '../mermaid/shapes/label-readings.ts';
import { earlierIdOf, type TextShape } from './comparison.ts';
import { type TextEdits, type ComparedTexts, dropTargetOf, elementsOf } from './text-edits.ts';

const texts = localizedTexts({
  nowhere: '{shape} was not moved, because it cannot be in {place}.',
  summary:
    '“{shape}” is only a count or grouping of elements. Change those elements on the canvas.',
  clusterStays: '{shape} was not deleted, because its members are still in the diagram.',
});

/** Moves elements whose shapes are now in another subgraph. */
export function planSubgraphMoves(edit: ComparedTexts): void {
  const { old, edited, before } = edit;
  for (const shape of edited.shapes.values()) {
    const was = old.shapes.get(before.get(shape.id) ?? '');
    if (was === undefined) continue;
    // Skips a box that seems to have become a plain shape: that is an edge with the old ID of a
    // renamed box.
    if (was.box && !shape.box) continue;
    // Entering or leaving a layer's subgraph is not a move, because a layer is not a location.
    if (was.stated !== undefined && (shape.parent === undefined || was.parent === undefined))
      continue;
    if (hasChangedSubgraph(edit, was, shape)) planMove(edit, shape);
  }
}

function hasChangedSubgraph(
  { before, removed, oldShapes, old }: ComparedTexts,
  was: TextShape,
  is: TextShape,
): boolean {
  const place = earlierIdOf(before, is.parent);
  if (place === was.parent) return false;
  // Leaving a deleted failure domain is not a move, because its contents go to its parent
  // automatically and keep their position.
  let outer = was.parent;
  while (outer !== undefined && removed.some(({ id }) => id === outer) && oldShapes.has(outer)) {
    outer = old.shapes.get(outer)?.parent;
  }
  return outer !== place;
}

function planMove(
  { plan, edited, shapes }: ComparedTexts,
  { id, label: text, parent }: TextShape,
): void {
  const label = oneLine(text);
  if (!shapes.has(id)) return plan.addNote(texts.summary, { shape: label });
  const { hosts, domains, clusters, components } = plan.index;
  const elementIn = (shape: string | undefined) => (kind: ReadonlyMap<string, unknown>) =>
    elementsOf(shapes, shape).find((each) => kind.has(each));
  const [host, domain, component] = [hosts, domains, components].map(elementIn(id));
  const [toHost, toDomain, toCluster] = [hosts, domains, clusters].map(elementIn(parent));
  const isLocation = parent === undefined || toDomain !== undefined;
  const run = (command: Command): void => void plan.run(command, label);

  if (domain !== undefined && isLocation) {
    run({ type: 'move-failure-domain', domain, parent: toDomain ?? null });
  } else if (host !== undefined && isLocation) {
    run({ type: 'move-host', host, failureDomain: toDomain ?? null });
  } else if (component !== undefined && (isLocation || toHost !== undefined)) {
    run({ type: 'move-component', component, target: dropTargetOf(plan, toHost ?? toDomain) });
  } else if (!moveToEtcdCluster(plan, component ?? '', toCluster ?? '', label)) {
    const place = oneLine(edited.shapes.get(parent ?? '')?.label ?? '–');
    plan.addNote(texts.nowhere, { shape: label, place });
  }
}

/** Moves an etcd member from its cluster to another one. */
export function moveToEtcdCluster(
  plan: TextEdits,
  component: string,
  to: string,
  label: string,
): boolean {
  const { index } = plan;
  const target = index.clusters.get(to);
  if (index.components.get(component)?.kind !== 'etcd' || target === undefined) return false;
  const from = index.clusterOfMember.get(component);
  if (from === target) return true;
  const entry = from?.members.find((member) => member.component === component);
  const collection = 'etcdClusters';
  if (from !== undefined) {
    const members = from.members.filter((member) => member !== entry);
    plan.run({ type: 'update-element', collection, id: from.id, patch: { members } }, label);
  }
  const members = [...target.members, { component, learner: entry?.learner ?? false }];
  plan.run({ type: 'update-element', collection, id: to, patch: { members } }, label);
  return true;
}

/**
 * Removes the elements of deleted shapes in one step, after everything that stays has moved out.
 */
export function planShapeRemovals({ plan, before, removed, old, oldShapes }: ComparedTexts): void {
  const drawn = new Set([...before.values()].flatMap((id) => elementsOf(oldShapes, id)));
  // Removing a cluster also removes its members, so this is allowed only if they were deleted too.
  const hasDrawnMembers = (id: string) =>
    plan.index.clusters.get(id)?.members.some(({ component }) => drawn.has(component));
  const ids = new Set<string>();
  for (const shape of removed) {
    const meaning = oldShapes.get(shape.id);
    const label = oneLine(shape.label);
    // A frame with a space in its ID was never in the text. It was inferred from its members.
    if (shape.id.includes(' ')) continue;
    if (meaning === undefined) plan.addNote(texts.summary, { shape: label });
    else if (meaning.elements.some(hasDrawnMembers))
      plan.addNote(texts.clusterStays, { shape: label });
    else for (const id of meaning.elements) ids.add(id);
  }
  const present = [...ids].filter((id) => plan.index.elements.has(id));
  const names = present.length === 1 ? (present[0] ?? '') : String(present.length);
  if (present.length > 0)
    plan.run({ type: 'remove', ids: present }, old.shapes.get(names)?.label ?? names);
}
