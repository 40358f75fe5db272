import { createFlowchartParser } from '../../../import/mermaid/parse/flowchart-parser.ts';
import type { FlowchartParser } from '../../../import/flowchart.ts';
import { withMermaid } from './mermaid-library.ts';

/** Reads Mermaid text in the page. Loads Mermaid when first used. */
export const parseFlowchart: FlowchartParser = createFlowchartParser(async () => {
  // Load Mermaid first, so that a failed download is not reported as a syntax error.
  await withMermaid({}, () => Promise.resolve());
  return (text) => withMermaid({}, (mermaid) => mermaid.mermaidAPI.getDiagramFromText(text));
});
