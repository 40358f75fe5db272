import type { FailureDomainKind } from '../../../design/model/topology.ts';
import type { Flowchart, StatedFacts } from '../../flowchart.ts';
import type { Correction } from '../corrections.ts';
import { expandDiagramShorthand, type Expansion } from './expand.ts';
import { indexSubgraphNesting, type Outline } from './outline.ts';
import { unread, type ShapeReading } from '../shapes/reading.ts';
import { interpretShapes } from '../shapes/readings.ts';
import type { ShapeRole } from '../shapes/roles.ts';

/**
 * A parsed flowchart, with the role of each shape, and with shorthand such as `master ×3` expanded.
 */
export interface ReadDiagram {
  /** The diagram as in the text. */
  readonly original: Outline;
  /** The expanded diagram, with one shape for each element. */
  readonly outline: Outline;
  /** The interpretation of each shape and subgraph, by its ID in the text. */
  readonly readings: ReadonlyMap<string, ShapeReading>;
  readonly expansion: Expansion;
}

export function interpretFlowchart(
  flowchart: Flowchart,
  corrections: readonly Correction[],
): ReadDiagram {
  const original = indexSubgraphNesting(flowchart);
  const readings = interpretShapes(original, corrections);
  const expansion = expandDiagramShorthand(original, readings);
  return { original, readings, expansion, outline: indexSubgraphNesting(expansion.flowchart) };
}

/** Returns the original id in the text for a shape of the expanded diagram. */
export function originalShapeIdOf({ expansion }: ReadDiagram, id: string): string {
  return expansion.originOf.get(id) ?? id;
}

export function interpretationOf(drawing: ReadDiagram, id: string): ShapeReading {
  return drawing.readings.get(originalShapeIdOf(drawing, id)) ?? unread;
}

export function roleOf({ expansion }: ReadDiagram, id: string): ShapeRole | undefined {
  return expansion.roleOf.get(id);
}

export function domainOf(drawing: ReadDiagram, box: string): FailureDomainKind | undefined {
  return interpretationOf(drawing, box).domain;
}

/** Returns the facts that a layered diagram states explicitly for a component or endpoint. */
export function statedFactsOf(
  drawing: ReadDiagram,
  { kind, shapes: [shape = ''] }: { readonly kind: string; readonly shapes: readonly string[] },
): StatedFacts | undefined {
  const stated = drawing.original.vertices.get(originalShapeIdOf(drawing, shape))?.stated;
  // Ignores the stated facts if the user has corrected the shape to another kind.
  return stated?.roles[0] === kind ? stated : undefined;
}

/** Whether Quorate's own view or a correction of the user says what a part is. No check doubts it. */
export function isTakenAsStated(
  drawing: ReadDiagram,
  { shapes: [shape = ''] }: { readonly shapes: readonly string[] },
): boolean {
  const { stated, role } = drawing.original.vertices.get(originalShapeIdOf(drawing, shape)) ?? {};
  return (stated ?? role ?? interpretationOf(drawing, shape).forced) !== undefined;
}
