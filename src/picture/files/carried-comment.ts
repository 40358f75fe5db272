import type { Diagram } from '../mermaid/view.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { designCommentLines, appendDesignComment } from '../mermaid/design-comment.ts';
import type { DocJob } from './doc-format.ts';
import { downgradeForOldMermaid } from './page-text.ts';

/**
 * The most characters of Mermaid text that Gitea renders, and that GitLab renders automatically.
 */
const siteLimits = { gitea: 5_000, gitlab: 2_000 } as const;

const texts = localizedTexts({
  gitlab:
    'The diagram has {count} characters. GitLab draws more than {gitlab} only on request. Choose another view or SVG for a shorter page.',
  long: 'The diagram has {count} characters. Gitea does not draw more than {gitea}, and GitLab draws more than {gitlab} only on request. Choose another view or SVG for a shorter page.',
});

/**
 * Returns the Mermaid text of a job for a separate file, with the design in comments if format and
 * size allow it.
 */
export function mermaidWithDesign({ diagram, carried }: DocJob): Pick<Diagram, 'text' | 'notes'> {
  const text = downgradeForOldMermaid(diagram.text);
  if (carried === undefined) return { text, notes: diagram.notes };
  return appendDesignComment({ ...diagram, text }, carried.word, carried.drawn);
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
 * after it. Inside the diagram, the design would count towards `siteLimits`.
 */
export function diagramForPage(job: DocJob): PageDiagram {
  const text = downgradeForOldMermaid(job.diagram.text);
  const { notes } = job.diagram;
  const count = text.length;
  return {
    text,
    design:
      job.carried === undefined ? [] : designCommentLines(job.carried.word, job.carried.drawn),
    notes:
      count <= siteLimits.gitlab
        ? notes
        : [
            ...notes,
            message(count > siteLimits.gitea ? texts.long : texts.gitlab, { count, ...siteLimits }),
          ],
  };
}
