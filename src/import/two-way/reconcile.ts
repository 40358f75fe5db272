import type { Command } from '../../design/commands/command.ts';
import type { Message } from '../../design/model/message.ts';
import type { ShapeMeaning, ViewId, ViewOptions } from '../../picture/mermaid/view.ts';
import type { Flowchart } from '../flowchart.ts';
import type { Topology } from '../../design/model/topology.ts';
import { extractBalancerAppliances } from '../mermaid/simplify/flowchart-devices.ts';
import { extractNoteShapes } from '../mermaid/simplify/flowchart-notes.ts';
import { extractLocationLines } from '../mermaid/simplify/flowchart-places.ts';
import { flattenLayers } from '../mermaid/own-views/layers/flatten-layers.ts';
import { firstLine } from '../mermaid/shapes/roles.ts';
import { furtherRolesOf, omittedRoleOf } from '../mermaid/own-views/zone-columns.ts';
import { indexFlowchart, compareCharts, type TextShape } from './comparison.ts';
import { planWorkerCountEdit } from './counts.ts';
import { planApplianceEdits } from './device-edits.ts';
import { planEdgeEdits } from './edges.ts';
import { withGuestRenames } from './guest-renames.ts';
import { noteIgnoredEdits } from './ignored-edits.ts';
import { planLabelEdit } from './labels.ts';
import {
  planNewLayerShapes,
  planNewLocations,
  planShapeSettingEdits,
  withoutRefusedEdits,
} from './layer-edits.ts';
import { planNewShapes } from './new-shapes.ts';
import { planNoteEdits } from './note-edits.ts';
import { hiddenLocationsOf, planLocationLabelEdits } from './place-edits.ts';
import { planSubgraphMoves, planShapeRemovals } from './places.ts';
import { TextEdits } from './text-edits.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';

/** The parsed Mermaid text of a view before the user's edits. */
export interface KnownText {
  readonly flowchart: Flowchart;
  /** The elements of its shapes, by shape id. */
  readonly shapes: ReadonlyMap<string, ShapeMeaning>;
}

export interface Reconciled {
  /** In order of execution. Each command is valid after the previous ones. */
  readonly commands: readonly Command[];
  /** Parts of the text that the design cannot express, with the reasons. */
  readonly notes: readonly Message[];
  /** The design after the commands. */
  readonly topology: Topology;
}

/**
 * Returns the commands that apply the edits of a Mermaid text to its design. Only differences
 * between the two texts count, so everything that a view does not show or Mermaid cannot express
 * stays unchanged. An unchanged text gives no commands.
 * @param base the current design, which may be newer than `known`
 */
export function reconcileTextEdits(
  base: Topology,
  view: ViewId,
  known: KnownText,
  typed: Flowchart,
): Reconciled {
  const plan = new TextEdits(base);
  const text = withGuestRenames(plan, known.flowchart, typed);
  const { rest: oldPlain, remarks: oldRemarks } = flattenLayers(known.flowchart);
  const { remarks } = flattenLayers(text, known.flowchart);
  const editedPlain = withoutRefusedEdits(plan, known.flowchart, text);
  const [oldParts, editedParts] = [splitAnnotations(oldPlain), splitAnnotations(editedPlain)];
  const old = indexFlowchart(oldParts.rest);
  const edited = indexFlowchart(editedParts.rest);
  const comparison = compareCharts(old, edited);
  const shapes = new Map<string, ShapeMeaning>();
  for (const [id, before] of comparison.before) {
    const meaning = known.shapes.get(before);
    if (meaning !== undefined) shapes.set(id, meaning);
  }
  const made = new Set<string>();
  const added = new Set(comparison.added.map(({ id }) => id));
  const places = { plan, old, edited, comparison, oldShapes: known.shapes, shapes };

  const asVertex = ({ label, classes, form }: TextShape) => ({ label, classes, shape: form });
  const furtherRoles = (shape: TextShape) => furtherRolesOf(asVertex(shape), text, known.flowchart);
  const omittedRole = (shape: TextShape) => omittedRoleOf(asVertex(shape), text);
  const newShapes = { furtherRoles, omittedRole, plan, view, edited, added, shapes, made };
  const hidden = hiddenLocationsOf(plan.index, editedParts.places);
  planNewLocations(plan, oldPlain, editedPlain, hidden);
  planNewShapes(newShapes);
  planNewLayerShapes(newShapes, view === 'cluster' ? hidden[0] : undefined);
  planSubgraphMoves(places);
  const changed = planLabelAndSettingEdits(plan, old, edited, comparison.before, shapes);
  const meanings = { plan, before: comparison.before, shapes, oldShapes: known.shapes };
  const isInFrame = (id: string): boolean => {
    const box = text.subgraphs.find(({ members }) => members.includes(id));
    const around = shapes.get(box?.id ?? '')?.elements ?? [];
    return around.some((each) => plan.index.domains.has(each) || plan.index.hosts.has(each));
  };
  // A renamed shape keeps its location even if the label lost it, because users often overwrite the
  // whole label with a new name.
  const isRenamed = (id: string): boolean =>
    changed.some(({ was, is }) => is.id === id && firstLine(was.label) !== firstLine(is.label));
  planLocationLabelEdits(
    meanings,
    oldParts.places,
    editedParts.places,
    (id) => isInFrame(id) || isRenamed(id),
    hidden[0],
  );
  planShapeRemovals(places);
  planEdgeEdits({ ...meanings, old, edited, made });
  planApplianceEdits(meanings, oldParts.devices, editedParts.devices, editedParts.places);
  planNoteEdits(meanings, oldParts.notes, editedParts.notes);
  const direction = directionOf(text.direction);
  if (direction !== directionOf(known.flowchart.direction)) {
    const patch = { [view]: { ...base.views[view], direction } };
    plan.run({ type: 'update-settings', part: 'views', patch }, text.direction);
  }
  noteIgnoredEdits(plan, known.flowchart, oldPlain, text);
  const notes = [
    ...plan.notes,
    ...remarks.filter((each) => !oldRemarks.some((other) => sameValue(each, other))),
  ];
  return { commands: plan.commands, notes, topology: plan.topology };
}

type IndexedChart = ReturnType<typeof indexFlowchart>;

/**
 * Plans the edits inside the shapes that both texts have. Returns the shapes whose label has changed.
 * @param oldIds the id that each shape of `edited` has in `old`
 */
function planLabelAndSettingEdits(
  plan: TextEdits,
  old: IndexedChart,
  edited: IndexedChart,
  oldIds: ReadonlyMap<string, string>,
  shapes: ReadonlyMap<string, ShapeMeaning>,
) {
  const changed = [...edited.shapes.values()].flatMap((is) => {
    const was = old.shapes.get(oldIds.get(is.id) ?? '');
    return was === undefined || was.label === is.label || is.stated?.isUnnamed === true
      ? []
      : [{ was, is }];
  });
  const relabelled = new Set(changed.map(({ is }) => shapes.get(is.id)?.elements[0] ?? ''));
  for (const { was, is } of changed) {
    const meaning = shapes.get(is.id);
    const isCount =
      meaning === undefined && planWorkerCountEdit(plan, was, is, shapes.get(is.parent ?? ''));
    if (!isCount) planLabelEdit(plan, meaning, was, is, relabelled);
  }
  for (const is of edited.shapes.values()) {
    const was = old.shapes.get(oldIds.get(is.id) ?? '');
    if (was !== undefined)
      planShapeSettingEdits(plan, shapes.get(is.id)?.elements ?? [], was.stated, is);
  }
  return changed;
}

/**
 * Splits off notes, load balancer appliances and the location lines of labels, which are compared
 * separately.
 */
function splitAnnotations(flowchart: Flowchart) {
  const { rest, notes } = extractNoteShapes(flowchart);
  const { rest: plain, places } = extractLocationLines(rest);
  return { ...extractBalancerAppliances(plain), notes, places };
}

export function directionOf(direction: string): NonNullable<ViewOptions['direction']> {
  return direction === 'LR' || direction === 'RL' ? 'LR' : 'TD';
}
