import mermaid from 'mermaid-11';

interface FlowDb {
  getVertices(): Map<
    string,
    { id: string; text: string; type?: string; classes: string[]; link?: string }
  >;
  getEdges(): {
    start: string;
    end: string;
    type: string;
    stroke: string;
    length: number;
    text: string;
  }[];
  getSubGraphs(): { id: string; title: string; nodes: string[]; classes: string[] }[];
  getClasses(): Map<string, { styles: string[] }>;
}

/** Returns the data that Mermaid 11, which many sites run, has for a flowchart. Tests that use it need a DOM. */
export async function mermaidDb(text: string): Promise<FlowDb> {
  mermaid.initialize({ startOnLoad: false, maxTextSize: 50_000, maxEdges: 500 });
  const diagram = await mermaid.mermaidAPI.getDiagramFromText(text);
  if (diagram.type !== 'flowchart-v2') throw new Error(`a ${diagram.type}, not a flowchart`);
  return diagram.db as unknown as FlowDb;
}
