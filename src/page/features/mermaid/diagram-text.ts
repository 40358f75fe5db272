import type { Diagram, ViewOptions } from '../../../picture/mermaid/view.ts';

/** Maximum number of boxes for automatic drawing. With more, Mermaid takes seconds. */
export const maxAutoDrawnBoxes = 100;

/** Number of visible boxes in a flowchart, including subgraphs. A line has one box, or a master and its member. */
export function countBoxes(text: string): number {
  return (
    text.match(/^(?!.*:::gap$) *(?:subgraph )?(?!end$|---$)[\w-]+(?:[[({]|:::|$)| --- [\w-]+\[\(/gm)
      ?.length ?? 0
  );
}

/** The direction of a view's text. */
export function flowchartDirectionOf({ text }: Diagram): ViewOptions['direction'] {
  return /^flowchart LR$/m.test(text) ? 'LR' : 'TD';
}
