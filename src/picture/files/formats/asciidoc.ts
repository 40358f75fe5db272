import { diagramForPage } from '../carried-comment.ts';
import type { DocFormat } from '../doc-format.ts';

/**
 * A diagram block for Asciidoctor Diagram and GitLab. A literal block ends only at a line of four
 * dots, which a diagram never contains. The design follows in comments.
 */
export const asciidocFormat: DocFormat = {
  id: 'asciidoc',
  extension: 'adoc',
  mediaType: 'text/plain',
  themes: [],
  async write(job) {
    const { text, design, notes } = diagramForPage(job);
    const comment = design.map((line) => `// ${line}\n`).join('');
    return { content: `[mermaid]\n....\n${text}....\n${comment}`, notes };
  },
};
