import type { Flowchart } from '../../import/flowchart.ts';
import { parseFlowchart } from '../../import/mermaid/parse/flowchart-parser.ts';

export async function flowchartOf(text: string): Promise<Flowchart> {
  const parsed = await parseFlowchart(text);
  if (!parsed.ok) throw new Error(`${parsed.message.text.en} in\n${text}`);
  return parsed.flowchart;
}
