import type { Command } from '../../design/commands/command.ts';
import type { ShapeMeaning } from '../../picture/mermaid/view.ts';
import { localizedTexts } from '../../design/model/message.ts';
import { oneLine } from '../mermaid/shapes/label-readings.ts';
import type { ShapeDifferences, Chart, TextShape } from './comparison.ts';
import { elementExists } from './labels.ts';
import type { TextEdits } from './text-edits.ts';

const texts = localizedTexts({
  nowhere: '{shape} was not moved, because it cannot be in {place}.',
  canvas: 'the canvas',
  summary: '“{shape}” only counts or groups elements on the canvas. Change them there.',
  clusterStays: '{shape} was not deleted, because its members are still in the diagram.',
});

export interface PlaceEdit {
  readonly plan: TextEdits;
  readonly old: Chart;
  readonly edited: Chart;
  readonly comparison: ShapeDifferences;
  readonly oldShapes: ReadonlyMap<string, ShapeMeaning>;
  readonly shapes: ReadonlyMap<string, ShapeMeaning>;
}

/** Moves elements whose shapes are now in another subgraph. */
export function planSubgraphMoves(edit: PlaceEdit): void {
  const { old, edited, comparison, shapes } = edit;
  for (const shape of edited.shapes.values()) {
    const was = old.shapes.get(comparison.before.get(shape.id) ?? '');
    // Skips a box that seems to have become a plain shape: that is an edge with the old ID of a
    // renamed box.
    if (was?.box === true && !shape.box) continue;
    // Entering or leaving a layer's subgraph is not a move, because a layer is not a location.
    if (was?.stated !== undefined && (shape.parent === undefined || was.parent === undefined))
      continue;
    if (was === undefined || !hasChangedSubgraph(edit, was, shape)) continue;
    planMove(edit, shape, shapes.get(shape.id), was);
  }
}

function hasChangedSubgraph(
  { comparison, oldShapes, old }: PlaceEdit,
  was: TextShape,
  is: TextShape,
): boolean {
  const place = is.parent === undefined ? undefined : (comparison.before.get(is.parent) ?? 'new');
  if (place === was.parent) return false;
  // Leaving a deleted failure domain is not a move, because its contents go to its parent
  // automatically and keep their position.
  const removed = new Set(comparison.removed.map(({ id }) => id));
  let outer = was.parent;
  while (outer !== undefined && removed.has(outer) && oldShapes.has(outer)) {
    outer = old.shapes.get(outer)?.parent;
  }
  return outer !== place;
}

function planMove(
  { plan, edited, shapes }: PlaceEdit,
  shape: TextShape,
  meaning: ShapeMeaning | undefined,
  was: TextShape,
): void {
  const label = oneLine(shape.label);
  const { index } = plan;
  if (meaning === undefined) {
    plan.addNote(texts.summary, { shape: label });
    return;
  }
  const around = shape.parent === undefined ? undefined : shapes.get(shape.parent);
  const findInParent = (test: (id: string) => boolean): string | undefined =>
    around?.elements.find(test);
  const toHost = findInParent((id) => index.hosts.has(id));
  const toDomain = findInParent((id) => index.domains.has(id));
  const toCluster = findInParent((id) => index.clusters.has(id));
  const free = shape.parent === undefined;
  const host = meaning.elements.find((id) => index.hosts.has(id));
  const component = meaning.elements.find((id) => index.components.has(id));
  const domain = meaning.elements.find((id) => index.domains.has(id));
  const run = (command: Command): void => void plan.run(command, label);

  if (domain !== undefined && (free || toDomain !== undefined)) {
    run({ type: 'move-failure-domain', domain, parent: toDomain ?? null });
  } else if (host !== undefined && (free || toDomain !== undefined)) {
    run({ type: 'move-host', host, failureDomain: toDomain ?? null });
  } else if (component !== undefined && toCluster !== undefined) {
    if (!moveToEtcdCluster(plan, component, toCluster, label)) {
      plan.addNote(texts.nowhere, { shape: label, place: parentLabelOf(edited, shape) });
    }
  } else if (component !== undefined && toHost !== undefined) {
    run({ type: 'move-component', component, target: { host: toHost } });
  } else if (component !== undefined && toDomain !== undefined) {
    run({ type: 'move-component', component, target: { failureDomain: toDomain } });
  } else if (component !== undefined && free && was.parent !== undefined) {
    run({ type: 'move-component', component, target: {} });
  } else {
    plan.addNote(texts.nowhere, { shape: label, place: parentLabelOf(edited, shape) });
  }
}

function parentLabelOf(edited: Chart, shape: TextShape): string {
  const around = shape.parent === undefined ? undefined : edited.shapes.get(shape.parent);
  return around === undefined ? '–' : oneLine(around.label);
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
export function planShapeRemovals({ plan, comparison, old, oldShapes }: PlaceEdit): void {
  const ids = new Set<string>();
  for (const shape of comparison.removed) {
    const meaning = oldShapes.get(shape.id);
    const label = oneLine(shape.label);
    // A frame with a space in its ID was never in the text. It was inferred from its members.
    if (shape.id.includes(' ')) continue;
    if (meaning === undefined) plan.addNote(texts.summary, { shape: label });
    else if (areEtcdMembersDeleted(plan, meaning, comparison, oldShapes))
      for (const id of meaning.elements) ids.add(id);
    else plan.addNote(texts.clusterStays, { shape: label });
  }
  const present = [...ids].filter((id) => elementExists(plan, id));
  const names = present.length === 1 ? (present[0] ?? '') : String(present.length);
  if (present.length > 0)
    plan.run({ type: 'remove', ids: present }, old.shapes.get(names)?.label ?? names);
}

/**
 * Removing a cluster also removes its members, so this is allowed only if they were deleted too.
 */
function areEtcdMembersDeleted(
  plan: TextEdits,
  meaning: ShapeMeaning,
  { before }: ShapeDifferences,
  oldShapes: ReadonlyMap<string, ShapeMeaning>,
): boolean {
  const members = meaning.elements.flatMap((id) =>
    (plan.index.clusters.get(id)?.members ?? []).map(({ component }) => component),
  );
  if (members.length === 0) return true;
  const drawn = new Set([...before.values()].flatMap((id) => oldShapes.get(id)?.elements ?? []));
  return !members.some((member) => drawn.has(member));
}
