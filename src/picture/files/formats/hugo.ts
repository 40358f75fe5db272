import { mermaidWithDesign } from '../carried-comment.ts';
import type { DocFormat } from '../doc-format.ts';

/**
 * The shortcode of some Hugo themes (Book, Relearn, Learn). Our Mermaid printer escapes braces in
 * labels, so the text cannot end the shortcode or start another one. The design is embedded inside
 * the diagram, because Hugo removes HTML comments and has no known size limit beyond Mermaid's.
 */
export const hugoFormat: DocFormat = {
  id: 'hugo',
  extension: 'md',
  mediaType: 'text/markdown',
  themes: [],
  async write(job) {
    const { text, notes } = mermaidWithDesign(job);
    return { content: `{{< mermaid >}}\n${text}{{< /mermaid >}}\n`, notes };
  },
};
