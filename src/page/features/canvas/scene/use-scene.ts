import { useCallback, useMemo, useState } from 'react';
import { sceneAtRest } from '../../../../verdict/analysis/scenario/scene-at-rest.ts';
import type { Diagnostic } from '../../../../verdict/diagnostics/diagnostic.ts';
import { indexTopology, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { relatedTo } from '../../../../design/graph/related.ts';
import { layoutInColumn } from '../../../../design/layout/column-layout.ts';
import { layoutTopology, type Layout } from '../../../../design/layout/layout-topology.ts';
import type { Rect } from '../../../../design/layout/rect.ts';
import { useColumn, useNarrow, useTouch } from '../../../platform/react/narrow.ts';
import { useSimulationResult } from '../../../platform/react/simulation.ts';
import {
  useDocument,
  useSession,
  useText,
  useCalmIndex,
} from '../../../platform/react/workspace.tsx';
import { layerLabels, type LayerLabel } from '../../../../picture/drawn/layer-labels.ts';
import { useTexts } from '../../../platform/react/use-texts.ts';
import { scenarioOf } from '../../../store/simulation.ts';
import { compareScene, type ComparedMove, type ComparedScene } from './compared.ts';
import { describeLink } from './describe.ts';
import { drawnRects } from './drawn-ids.ts';
import { heatOfShapes } from './heat.ts';
import { createLayouter } from './keep-layout.ts';
import { createKeeper } from './keep-same.ts';
import { projectLinks, type CanvasLink } from './links.ts';
import { createNodeMaker, projectNodes, type CanvasNode } from './nodes.ts';
import { layoutWithMissing } from './missing.ts';
import { previewCommands, type Mark } from './preview.ts';
import { createProblemMarks } from './severities.ts';
import { dimLinks } from './with-focus.ts';
import { useShapeDescriptions, type Say } from './use-shape-descriptions.ts';
import { layoutWithUnsure, type Unsure } from './unsure.ts';
import { texts } from '../texts.ts';
import { comparisonIn, heatIn, previewIn, simulationIn } from '../../../store/mode.ts';

export interface Scene {
  /** The drawn design, but never a preview, which is not interactive. */
  readonly index: TopologyIndex;
  readonly layout: Layout;
  /** What the margin says beside the rows. */
  readonly labels: readonly LayerLabel[];
  /** The same without a preview. */
  readonly restLabels: readonly LayerLabel[];
  /** What may exist, as far as anybody has said. */
  readonly unsure: readonly Unsure[];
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
  /** Whether the design is somebody else's. A tap then asks what happens if the shape fails. */
  readonly reading: boolean;
  /** Elements that moved between the compared states. */
  readonly ways: readonly ComparedMove[];
}

const nothing: ReadonlyMap<string, Mark> = new Map();
const noWays: readonly ComparedMove[] = [];
const noDiagnostics: readonly Diagnostic[] = [];
const noLinks: readonly CanvasLink[] = [];
const noLabels: readonly LayerLabel[] = [];
const noneUnsure: readonly Unsure[] = [];
const noFailures: readonly string[] = [];

/** Everything on the canvas: shapes and links with selection, problems and preview. */
export function useScene(): Scene {
  const t = useTexts(texts);
  const now = useCalmIndex();
  const compared = useComparedScene();
  const comparing = compared !== null;
  const index = compared?.index ?? now;
  const selection = useSession((state) => state.selection);
  const diagnostics = useSession((state) => state.assessment?.diagnostics);
  const commands = useSession(previewIn);
  const heatMap = useSession(heatIn);

  const { language } = useText();
  // A phone has no room for a margin.
  const narrow = useNarrow();
  const simulation = useSession(simulationIn);
  const failed = useMemo(
    () => (simulation === null ? noFailures : scenarioOf(simulation).failed),
    [simulation],
  );
  const labelsOf = useCallback(
    (from: TopologyIndex, layout: Layout) =>
      narrow ? noLabels : layerLabels(from, layout, language, failed),
    [narrow, language, failed],
  );
  const isColumn = useColumn();
  const layouter = useMemo(
    () => createLayouter(isColumn ? layoutInColumn : layoutTopology),
    [isColumn],
  );
  const drawn = useMemo(() => {
    if (compared !== null) {
      const layout = isColumn ? layoutInColumn(index) : compared.layout;
      // The margin counts the later state alone.
      return { ...compared, layout, labels: labelsOf(compared.later, layout) };
    }
    const { layout, missing, unsure } = layoutWithUnsure(index, (of) =>
      layoutWithMissing(of, layouter),
    );
    return { index, layout, missing, unsure, labels: labelsOf(index, layout), marks: nothing };
  }, [index, compared, layouter, isColumn, labelsOf]);
  const preview = useMemo(() => {
    if (commands === null) return undefined;
    const { topology, marks } = previewCommands(index.topology, commands);
    // Removed elements stay in the picture.
    const both = compareScene(index.topology, topology);
    if (isColumn) return { ...both, layout: layoutInColumn(both.index), labels: noLabels };
    const labels = labelsOf(indexTopology(topology), both.layout);
    return { ...both, labels, marks: new Map([...both.marks, ...marks]) };
  }, [index, commands, isColumn, labelsOf]);
  const shown = preview ?? drawn;
  const result = useSimulationResult();
  const simulating = simulation !== null;
  const stopped = useSession((state) => state.assessment?.stopped);
  const played = useMemo(() => {
    if (preview !== undefined || comparing) return undefined;
    if (result !== null) return result.scene();
    return stopped && sceneAtRest(stopped);
  }, [result, preview, comparing, stopped]);
  // During a simulation or comparison, hide the problems of the design.
  const findings = (simulating || comparing ? undefined : diagnostics) ?? noDiagnostics;
  const [marksOf] = useState(createProblemMarks);
  const found = useMemo(() => marksOf(findings), [marksOf, findings]);

  const heat = useMemo(
    () => (heatMap === null ? undefined : heatOfShapes(drawn.index, heatMap)),
    [drawn, heatMap],
  );

  const missing = 'missing' in drawn ? drawn.missing : undefined;
  const told = useMemo(() => ({ ...found, heat, missing }), [found, heat, missing]);
  const say = useShapeDescriptions(t, {
    index: drawn.index,
    preview: preview?.index,
    found: told,
    played: played?.shapes,
    compared: comparing ? drawn.marks : undefined,
  });

  const focused = useSession((state) => state.dimsUnrelated);
  const related = useMemo(
    () => (focused && selection.size > 0 ? relatedTo(drawn.index, selection) : undefined),
    [focused, selection, drawn],
  );

  const isTouch = useTouch();
  // The maker has already compared the looks.
  const [keepNodes] = useState(() => createKeeper<CanvasNode>(Object.is));
  const [makeNode] = useState(createNodeMaker);
  const nodes = useMemo(() => {
    const all = projectNodes(
      { ...shown, language, ...found, heat, selection, related, isTouch, played: played?.shapes },
      makeNode,
    );
    return keepNodes(all);
  }, [shown, language, found, heat, played, selection, related, isTouch, keepNodes, makeNode]);

  const [keepLinks] = useState(() => createKeeper<CanvasLink>());
  const links = useMemo(() => {
    // In a column, links would cross the cards. The descriptions of the shapes name them.
    if (isColumn) return noLinks;
    const all = projectLinks({
      ...shown,
      selection,
      played,
      describe: (from, to) => describeLink(shown.index, from, to, t),
    });
    return keepLinks(dimLinks(all, related));
  }, [shown, isColumn, played, selection, related, t, keepLinks]);

  const reading = useDocument((state) => state.readOnly);
  const unsure = preview === undefined && 'unsure' in drawn ? drawn.unsure : noneUnsure;
  const rects = useMemo(() => {
    const all = drawnRects(shown.layout, shown.labels);
    for (const { fact, rect } of unsure) all.set(`unsure ${fact}`, rect);
    return all;
  }, [shown, unsure]);
  return {
    index,
    layout: drawn.layout,
    labels: shown.labels,
    restLabels: drawn.labels,
    unsure,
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
function useComparedScene(): (ComparedScene & { readonly later: TopologyIndex }) | null {
  const comparison = useSession(comparisonIn);
  // Without a comparison, the canvas must not render for each letter that the user types.
  const design = useDocument((state) => comparison && state.topology);
  const before = comparison && (comparison.before.topology ?? design);
  const after = comparison && (comparison.after.topology ?? design);
  return useMemo(
    () => before && after && { ...compareScene(before, after, true), later: indexTopology(after) },
    [before, after],
  );
}
