import type { Diagram, ViewOptions } from '../../../picture/mermaid/view.ts';

/** Maximum number of boxes for automatic drawing. With more, Mermaid takes seconds. */
export const maxAutoDrawnBoxes = 100;

/** Number of boxes in a flowchart, including subgraphs. Expects one box per line. */
export function countBoxes(text: string): number {
  const ids = text
    .split('\n')
    .flatMap((line) => /^\s+(?:subgraph )?(?!end$)([\w-]+)(?:[[({]|:::|$)/.exec(line)?.[1] ?? []);
  return ids.length;
}

/** The direction in the first line of a view's text. */
export function flowchartDirectionOf({ text }: Diagram): ViewOptions['direction'] {
  return text.startsWith('flowchart LR') ? 'LR' : 'TD';
}
