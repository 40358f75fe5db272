import {
  flowchartLimits,
  withoutVertices,
  type Flowchart,
  type FlowchartEdge,
} from '../../flowchart.ts';

/**
 * Replaces each unlabelled junction, as in `a & b --- dot((" ")) --> c & d`, with direct edges from
 * each of its sources to each of its targets.
 */
export function withoutJunctions(flowchart: Flowchart): Flowchart {
  const dots = flowchart.vertices.filter(
    ({ label, shape }) => (shape === 'other' || shape === 'text') && label.trim() === '',
  );
  let { edges } = flowchart;
  const replaced = new Set<string>();
  for (const { id } of dots) {
    const before = edges.filter(({ to }) => to === id);
    const behind = edges.filter(({ from }) => from === id);
    if (edges.length + before.length * behind.length > flowchartLimits.edges) continue;
    const direct = before.flatMap(({ from, stroke }) =>
      behind.map((edge): FlowchartEdge => ({
        ...edge,
        from,
        ...(stroke === 'dotted' && { stroke }),
      })),
    );
    edges = [...edges.filter(({ from, to }) => from !== id && to !== id), ...direct];
    replaced.add(id);
  }
  return withoutVertices({ ...flowchart, edges }, replaced);
}
