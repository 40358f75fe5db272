import type { CanvasNode } from './nodes.ts';
import { rememberByFacts } from './remember-by-facts.ts';
import type { Say } from './use-shape-descriptions.ts';

/**
 * Adds accessible names to shapes. Unchanged shapes keep their objects. Hidden ones get no name,
 * because they have no element.
 */
export function createNamer(): (
  nodes: readonly CanvasNode[],
  say: Say,
  pointed?: string,
) => readonly CanvasNode[] {
  const remembered = rememberByFacts<CanvasNode>();
  return (nodes, say, pointed) =>
    nodes.map((node) => {
      if (node.hidden === true) return node;
      const ariaLabel = say(node.id);
      // A tooltip names the shape under the pointer, which may be too small to read.
      const title = node.id === pointed ? ariaLabel : undefined;
      return remembered(node.id, [node, ariaLabel, title], () => ({
        ...node,
        ariaLabel,
        ...(title !== undefined && { domAttributes: { ...node.domAttributes, title } }),
      }));
    });
}
