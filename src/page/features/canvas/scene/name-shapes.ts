import type { CanvasNode } from './node-types.ts';
import { memoizeById } from '../../../../design/model/utils/memoize.ts';
import type { Say } from './use-shape-descriptions.ts';

/** Adds accessible names to shapes. Unchanged shapes keep their objects. */
export function createAriaLabeller(): (
  nodes: readonly CanvasNode[],
  say: Say,
) => readonly CanvasNode[] {
  const remembered = memoizeById<CanvasNode>();
  return (nodes, say) =>
    nodes.map((node) => {
      const ariaLabel = say(node.id);
      return remembered(node.id, () => ({ ...node, ariaLabel }), [node, ariaLabel]);
    });
}
