import type { Diagram } from '../mermaid/view.ts';
import type { Message } from '../../design/model/message.ts';
import { designCommentLines, appendDesignComment } from '../mermaid/design-comment.ts';
import type { DocJob } from './doc-format.ts';

/**
 * Returns the Mermaid text of a job for a separate file, with the design in comments if format and
 * size allow it.
 */
export function mermaidWithDesign({ diagram, carried }: DocJob): Pick<Diagram, 'text' | 'notes'> {
  if (carried === undefined) return diagram;
  return appendDesignComment(diagram, carried.word, carried.drawn);
}

/** A diagram for a page, and its design for a comment after it. */
export interface PageDiagram {
  readonly text: string;
  /** Lines for a comment of the page. Empty if the design is not included. */
  readonly design: readonly string[];
  readonly notes: readonly Message[];
}

/**
 * Returns the Mermaid text for a documentation page, and the encoded design as lines for a comment
 * after it. Inside the diagram, the design would count towards a site's limit, such as the 2,000
 * characters of an issue in GitLab.
 */
export function diagramForPage({ diagram, carried }: DocJob): PageDiagram {
  const { text, notes } = diagram;
  return {
    text,
    design: carried === undefined ? [] : designCommentLines(text, carried.word, carried.drawn),
    notes,
  };
}
