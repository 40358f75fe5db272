import { useCallback, useMemo, useState } from 'react';
import { withDeviceCards } from '../../../../design/graph/device-cards.ts';
import { isUnfinished } from '../../../../design/graph/sketch.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import { sceneOfConfigFaults } from '../../../../verdict/analysis/scenario/scene-of-config-faults.ts';
import type { ExplainedDiagnostic } from '../../../store/assessment.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { relatedElementIds } from '../../../../design/graph/related.ts';
import { layoutInColumn } from '../../../../design/layout/column-layout.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import { boundsOf, type Rect } from '../../../../design/layout/rect.ts';
import { isPhone, useSingleColumn, useNarrow, useTouch } from '../../../platform/react/narrow.ts';
import { useSimulationResult } from '../../../platform/react/simulation.ts';
import {
  useDocument,
  useSession,
  useText,
  useThrottledIndex,
} from '../../../platform/react/workspace.tsx';
import {
  layerLabels,
  marginLabelX,
  type LayerLabel,
} from '../../../../picture/drawn/layer-labels.ts';
import { useTexts } from '../../../platform/react/use-texts.ts';
import { isChoosingFront } from '../../../store/open-dialog.ts';
import { scenarioOf } from '../../../store/simulation.ts';
import { usePlacedNotes, type NotesAt } from '../notes/use-placed-notes.ts';
import { buildComparisonScene, type ComparedMove, type ComparedScene } from './compared.ts';
import { describeLink } from './describe.ts';
import { drawnRects } from './drawn-ids.ts';
import type { EmptyRow } from './empty-rows.ts';
import { layoutWithPlaceholders, type DropLayout } from './drop-layout.ts';
import { createCachedLayouter } from './keep-layout.ts';
import { createListReuser } from './keep-same.ts';
import { buildCanvasLinks, type CanvasLink } from './links.ts';
import { createCachedNodeMaker, buildCanvasNodes } from './nodes.ts';
import type { CanvasNode } from './node-types.ts';
import { previewCommands, withoutMemberCountMarks, type Mark } from './preview.ts';
import { createDiagnosticMarks } from '../../../store/severities.ts';
import { dimLinks } from './with-focus.ts';
import { useShapeDescriptions, type Say } from './use-shape-descriptions.ts';
import type { Unsure } from './unsure.ts';
import { texts } from '../texts.ts';
import { comparisonIn, previewIn, shownSimulationIn } from '../../../store/mode.ts';
import { externalServicesLabel } from './services.ts';

export interface Scene {
  /**
   * The design, with its load balancer devices added as hosts. Never a preview, which is not
   * interactive.
   */
  readonly index: TopologyIndex;
  readonly layout: Layout;
  /** The box around all shapes on the screen, also those of a preview. */
  readonly bounds: Rect;
  /** The row labels in the left margin. */
  readonly labels: readonly LayerLabel[];
  /** The row labels of the design itself, ignoring any preview. */
  readonly restLabels: readonly LayerLabel[];
  /** Placeholders for hosts and zones that may exist but are unconfirmed. */
  readonly unsure: readonly Unsure[];
  readonly notesAt: NotesAt;
  readonly emptyRows: readonly EmptyRow[];
  /** Positions on the canvas of everything drawn, by id. */
  readonly rects: ReadonlyMap<string, Rect>;
  readonly nodes: readonly CanvasNode[];
  readonly links: readonly CanvasLink[];
  readonly say: Say;
  readonly previewing: boolean;
  /** Whether a simulation runs. The design is then read-only. */
  readonly simulating: boolean;
  /** Whether two states are compared. The design is then read-only. */
  readonly comparing: boolean;
  /** Whether the design is open read-only. A tap on a shape then simulates its failure. */
  readonly reading: boolean;
  /** Elements that moved between the compared states. */
  readonly ways: readonly ComparedMove[];
}

const nothing: ReadonlyMap<string, Mark> = new Map();
const noWays: readonly ComparedMove[] = [];
const noDiagnostics: readonly ExplainedDiagnostic[] = [];
const noLinks: readonly CanvasLink[] = [];
const noLabels: readonly LayerLabel[] = [];
const noneUnsure: readonly Unsure[] = [];
const noneSelected: ReadonlySet<string> = new Set();
const noRows: readonly EmptyRow[] = [];
const noFailures: readonly string[] = [];
/**
 * The fixed scale at which notes count when the view is fitted. Their real scale depends on the
 * zoom, which would make the fit circular.
 */
const noteRoom = 1.3;

/**
 * Everything on the canvas: shapes and links with selection, problems and preview.
 * @param dropLayout the result of a drop, which is shown in place of the design
 */
export function useScene(dropLayout?: DropLayout): Scene {
  const t = useTexts(texts);
  const design = useThrottledIndex();
  const now = withDeviceCards(design);
  const compared = useComparedScene();
  const comparing = compared !== null;
  const index = compared?.index ?? now;
  // Hides the selection during a drop preview, so that only the changes are highlighted.
  const selection = useSession((state) =>
    dropLayout === undefined ? state.selection : noneSelected,
  );
  // Previews from the Hosts panel get no change marks. They show addresses, which are already
  // styled as placeholders.
  const isMarked = useSession((state) => state.panel !== 'hosts');
  const diagnostics = useSession((state) => state.assessment?.diagnostics);
  const commands = useSession(previewIn);
  const previewsFront = useSession(isChoosingFront) && commands !== null;

  const { language } = useText();
  // Narrow screens get no row labels, because there is no room for the margin.
  const narrow = useNarrow();
  const simulation = useSession(shownSimulationIn);
  const failed = useMemo(
    () => (simulation === null ? noFailures : scenarioOf(simulation).failed),
    [simulation],
  );
  const result = useSimulationResult();
  const labelsOf = useCallback(
    (from: TopologyIndex, layout: Layout) =>
      narrow
        ? noLabels
        : [
            ...layerLabels(from, layout, language, failed, result?.scene()),
            ...externalServicesLabel(from, layout, language),
          ],
    [narrow, language, failed, result],
  );
  const isColumn = useSingleColumn();
  const layouter = useMemo(
    () => createCachedLayouter(isColumn ? layoutInColumn : layoutTopology),
    [isColumn],
  );
  const drawn = useMemo(() => {
    if (compared !== null) {
      const layout = isColumn ? layoutInColumn(index) : compared.layout;
      // The row labels count only the elements of the later state.
      return { ...compared, layout, labels: labelsOf(compared.later, layout) };
    }
    const drawing = layoutWithPlaceholders(index, layouter);
    return { ...drawing, index, labels: labelsOf(index, drawing.layout), marks: nothing };
  }, [index, compared, layouter, isColumn, labelsOf]);
  const preview = useMemo(() => {
    if (dropLayout !== undefined) {
      return { ...dropLayout, labels: labelsOf(dropLayout.index, dropLayout.layout) };
    }
    if (commands === null) return undefined;
    const { topology, marks } = previewCommands(design.topology, commands);
    // Removed elements stay in the picture, except in the preview of another API endpoint, where
    // old and new lines would overlap.
    const both = buildComparisonScene(design.topology, topology);
    const previewed = previewsFront ? both.later : both.index;
    const drawing = layoutWithPlaceholders(previewed, isColumn ? layoutInColumn : layoutTopology);
    const labels = labelsOf(both.later, drawing.layout);
    const all = isMarked
      ? withoutMemberCountMarks([...both.marks, ...marks], design, both.later)
      : nothing;
    return { ...both, ...drawing, index: previewed, labels, marks: all };
  }, [design, dropLayout, commands, previewsFront, isColumn, isMarked, labelsOf]);
  const shown = preview ?? drawn;
  const simulating = simulation !== null;
  // An unfinished design shows no problems and no stopped elements on the canvas.
  const isDraft = isUnfinished(design);
  const stopped = useSession((state) => (isDraft ? undefined : state.assessment?.stopped));
  const played = useMemo(() => {
    if (preview !== undefined || comparing) return undefined;
    if (result !== null) return result.scene();
    return stopped && sceneOfConfigFaults(stopped);
  }, [result, preview, comparing, stopped]);
  // Hides the problems during a simulation, a comparison or the preview of another API endpoint,
  // and for an unfinished design.
  const shownDiagnostics =
    (simulating || comparing || previewsFront || isDraft ? undefined : diagnostics) ??
    noDiagnostics;
  const [marksOf] = useState(createDiagnosticMarks);
  const found = useMemo(() => marksOf(shownDiagnostics), [marksOf, shownDiagnostics]);

  const say = useShapeDescriptions(t, {
    index: drawn.index,
    layout: shown.layout,
    preview: preview?.index,
    found,
    played: played?.shapes,
    compared: comparing ? drawn.marks : undefined,
  });

  const focused = useSession((state) => state.dimsUnrelated);
  const related = useMemo(
    () => (focused && selection.size > 0 ? relatedElementIds(drawn.index, selection) : undefined),
    [focused, selection, drawn],
  );

  const touch = useTouch() ? (isPhone() ? 'phone' : 'tablet') : undefined;
  // Comparing by identity is enough, because `makeNode` returns the same object for an unchanged
  // shape.
  const [keepNodes] = useState(() => createListReuser<CanvasNode>(Object.is));
  const [makeNode] = useState(createCachedNodeMaker);
  const nodes = useMemo(() => {
    const all = buildCanvasNodes(
      { ...shown, language, ...found, selection, related, touch, played: played?.shapes },
      makeNode,
    );
    return keepNodes(all);
  }, [shown, language, found, played, selection, related, touch, keepNodes, makeNode]);

  const [keepLinks] = useState(() => createListReuser<CanvasLink>());
  const links = useMemo(() => {
    // In a column, links would cross the cards. The descriptions of the shapes name them.
    if (isColumn) return noLinks;
    const all = buildCanvasLinks({
      ...shown,
      selection,
      played,
      describe: (from, to) => describeLink(shown.index, from, to, t),
    });
    return keepLinks(dimLinks(all, related));
  }, [shown, isColumn, played, selection, related, t, keepLinks]);

  const reading = useDocument((state) => state.readOnly);
  const unsure = preview === undefined && 'unsure' in drawn ? drawn.unsure : noneUnsure;
  const emptyRows = 'emptyRows' in shown ? shown.emptyRows : noRows;
  const notesAt = usePlacedNotes(shown.index, shown.layout, emptyRows);
  const rects = useMemo(() => {
    const all = drawnRects(shown.layout, shown.labels);
    for (const { fact, rect } of unsure) all.set(`unsure ${fact}`, rect);
    for (const { kind, slots } of emptyRows) {
      const row = boundsOf(slots);
      const name = narrow ? row : { ...row, x: marginLabelX(shown.layout.bounds) };
      all.set(`empty ${kind}`, boundsOf([name, row]));
    }
    for (const { id, rect } of notesAt(noteRoom)) all.set(`note ${id}`, rect);
    return all;
  }, [shown, unsure, emptyRows, notesAt, narrow]);
  return {
    index,
    layout: drawn.layout,
    bounds: shown.layout.bounds,
    labels: shown.labels,
    restLabels: drawn.labels,
    unsure,
    notesAt,
    emptyRows,
    rects,
    nodes,
    links,
    say,
    previewing: preview !== undefined,
    simulating,
    comparing,
    reading,
    ways: preview === undefined ? (compared?.moves ?? noWays) : noWays,
  };
}

/** The comparison on the canvas. Null if there is none. */
function useComparedScene(): ComparedScene | null {
  const comparison = useSession(comparisonIn);
  // Subscribes to the design only during a comparison. Otherwise each step of a held undo would
  // render the canvas.
  const design = useDocument((state) => comparison && state.topology);
  const before = comparison && (comparison.before.topology ?? design);
  const after = comparison && (comparison.after.topology ?? design);
  return useMemo(
    () => before && after && buildComparisonScene(before, after, true),
    [before, after],
  );
}
