import type { Flowchart, FlowchartVertex } from '../../flowchart.ts';

export function byId<Shape extends { readonly id: string }>(
  shapes: readonly Shape[],
): Map<string, Shape> {
  return new Map(shapes.map((each) => [each.id, each]));
}

export function mapVertices(
  flowchart: Flowchart,
  change: (vertex: FlowchartVertex) => FlowchartVertex,
): Flowchart {
  return { ...flowchart, vertices: flowchart.vertices.map(change) };
}
