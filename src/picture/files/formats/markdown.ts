import { markdownFence } from '../../../format/markdown.ts';
import { joinFileLines } from '../../../format/text.ts';
import { diagramForPage, mermaidWithDesign } from '../carried-comment.ts';
import type { DocFormat } from '../doc-format.ts';

/** A fenced block, as GitHub and GitLab draw it, with the design in an HTML comment after it. */
export const markdownFormat: DocFormat = {
  id: 'markdown',
  extension: 'md',
  mediaType: 'text/markdown',
  themes: [],
  async write(job) {
    if (job.noComment === true) {
      const inside = mermaidWithDesign(job);
      return { content: joinFileLines([mermaidBlock(inside.text)]), notes: inside.notes };
    }
    const { text, design, notes } = diagramForPage(job);
    const comment = design.length === 0 ? [] : [`<!-- ${design.join('\n')}`, '-->'];
    return { content: joinFileLines([mermaidBlock(text), ...comment]), notes };
  },
};

/** A diagram as a block that GitHub and wikis render. */
export function mermaidBlock(text: string): string {
  return markdownFence(text, 'mermaid');
}
