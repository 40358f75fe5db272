import { createFlowchartParser } from '../../import/mermaid/parse/flowchart-parser.ts';
import type { FlowchartParser } from '../../import/flowchart.ts';
import { loadMermaid } from './mermaid-dom.ts';

/** Reads Mermaid text without a browser; Mermaid and a DOM for it are loaded when first used. */
export const parseFlowchartInNode: FlowchartParser = createFlowchartParser(async () => {
  const dom = await loadMermaid();
  return (text) => dom.use({}, (mermaid) => mermaid.mermaidAPI.getDiagramFromText(text));
});
