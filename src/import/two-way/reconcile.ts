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
import { indexFlowchart, compareCharts } from './comparison.ts';
import { contextEditNote } from './context-edits.ts';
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
import { elementsOf, placeOf, TextEdits, type ComparedTexts } from './text-edits.ts';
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
  const refusal = view === 'context' ? contextEditNote(known.flowchart, typed) : undefined;
  if (refusal) return { commands: [], notes: [refusal], topology: base };
  const plan = new TextEdits(base);
  const { flowchart: drawn, shapes: oldShapes } = known;
  const text = withGuestRenames(plan, drawn, typed);
  const [oldFlat, editedFlat] = [flattenLayers(drawn), flattenLayers(text, drawn)];
  const editedPlain = withoutRefusedEdits(plan, drawn, text, oldFlat.rest, editedFlat.rest);
  const [oldParts, editedParts] = [splitAnnotations(oldFlat.rest), splitAnnotations(editedPlain)];
  const old = indexFlowchart(oldParts.rest);
  const edited = indexFlowchart(editedParts.rest);
  const comparison = compareCharts(old, edited);
  const shapes = new Map<string, ShapeMeaning>();
  for (const [id, before] of comparison.before) {
    const meaning = oldShapes.get(before);
    if (meaning !== undefined) shapes.set(id, meaning);
  }
  const made = new Set<string>();
  const compared = { ...comparison, plan, view, drawn, text, old, edited, oldShapes, shapes, made };

  const hidden = hiddenLocationsOf(plan.index, editedParts.places);
  planNewLocations(plan, oldFlat.rest, editedPlain, hidden);
  planNewShapes(compared);
  planNewLayerShapes(compared, view === 'cluster' ? hidden[0] : undefined);
  planSubgraphMoves(compared);
  const changed = planLabelAndSettingEdits(compared);
  const isInFrame = (id: string): boolean =>
    placeOf(compared, text.subgraphs.find(({ members }) => members.includes(id))?.id) !== undefined;
  // A renamed shape keeps its location even if the label lost it, because users often overwrite the
  // whole label with a new name.
  const isRenamed = (id: string): boolean =>
    changed.some(({ was, is }) => is.id === id && firstLine(was.label) !== firstLine(is.label));
  planLocationLabelEdits(
    compared,
    oldParts.places,
    editedParts.places,
    (id) => isInFrame(id) || isRenamed(id),
    hidden[0],
  );
  planShapeRemovals(compared);
  planEdgeEdits(compared);
  planApplianceEdits(compared, oldParts.devices, editedParts.devices, editedParts.places);
  planNoteEdits(compared, oldParts.notes, editedParts.notes);
  const direction = directionOf(text.direction);
  if (direction !== directionOf(drawn.direction)) {
    const patch = { [view]: { ...base.views[view], direction } };
    plan.run({ type: 'update-settings', part: 'views', patch }, text.direction);
  }
  noteIgnoredEdits(compared, oldFlat.rest);
  const notes = [
    ...plan.notes,
    ...editedFlat.remarks.filter(
      (each) => !oldFlat.remarks.some((other) => sameValue(each, other)),
    ),
  ];
  return { commands: plan.commands, notes, topology: plan.index.topology };
}

/** Plans the edits inside the shapes that both texts have. Returns the shapes whose label has changed. */
function planLabelAndSettingEdits({ plan, old, edited, before, shapes }: ComparedTexts) {
  const kept = [...edited.shapes.values()].flatMap((is) => {
    const was = old.shapes.get(before.get(is.id) ?? '');
    return was ? { was, is } : [];
  });
  const changed = kept.filter(({ was, is }) => was.label !== is.label && !is.stated?.isUnnamed);
  const relabelled = new Set(changed.map(({ is }) => shapes.get(is.id)?.elements[0] ?? ''));
  for (const { was, is } of changed) {
    const meaning = shapes.get(is.id);
    const isCount =
      meaning === undefined && planWorkerCountEdit(plan, was, is, elementsOf(shapes, is.parent));
    if (!isCount) planLabelEdit(plan, meaning, was, is, relabelled);
  }
  for (const { was, is } of kept)
    planShapeSettingEdits(plan, elementsOf(shapes, is.id), was.stated, is);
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
