import type { flowchart } from '@mermaid-js/diagram-flowchart';
import { decodeHTMLStrict } from 'entities/decode';
import type { Flowchart, FlowchartEdge, FlowchartVertex } from '../../flowchart.ts';

export type MermaidModel = ReturnType<typeof flowchart.parse>['model'];

/** Converts Mermaid's result for a flowchart to our own types. */
export function flowchartFromMermaid({
  direction,
  vertices,
  edges,
  subgraphs,
}: MermaidModel): Flowchart {
  const boxes = new Set(subgraphs.map(({ id }) => id));
  const parents = new Map<string, string>();
  for (const { id, nodes } of subgraphs) {
    for (const node of nodes) if (node !== id && !parents.has(node)) parents.set(node, id);
  }
  return {
    direction,
    // Skips subgraph IDs, which Mermaid also lists as vertices if an edge ends there.
    vertices: vertices
      .filter(({ id }) => !boxes.has(id))
      .map(({ id, text, type, classes }) => ({
        id,
        label: plainLabel(text),
        shape: shapeOf(type),
        classes: classes,
      })),
    edges: edges.flatMap((edge) => edgeOf(edge)),
    subgraphs: subgraphs.map(({ id, title, nodes }) => {
      const parent = parents.get(id);
      return {
        id,
        title: plainLabel(title),
        members: nodes.filter((node) => parents.get(node) === id),
        ...(parent === undefined ? {} : { parent }),
      };
    }),
  };
}

function edgeOf(edge: MermaidModel['edges'][number]): FlowchartEdge[] {
  // Invisible lines only affect the layout.
  if (edge.stroke === 'invisible' || edge.style?.includes('stroke:none') === true) return [];
  const label = plainLabel(edge.text);
  const { type } = edge;
  return [
    {
      from: edge.start,
      to: edge.end,
      ...(label === '' ? {} : { label }),
      stroke: edge.stroke === 'dotted' || edge.stroke === 'thick' ? edge.stroke : 'normal',
      arrows: type === 'arrow_open' ? 'none' : type.startsWith('double_') ? 'both' : 'to',
    },
  ];
}

function shapeOf(type: string | undefined): FlowchartVertex['shape'] {
  switch (type) {
    case undefined:
    case 'square':
    case 'rect':
      return 'rect';
    case 'round':
    case 'rounded':
      return 'round';
    case 'stadium':
      return 'stadium';
    case 'cylinder':
    case 'cyl':
    case 'database':
    case 'db':
    case 'lin-cyl':
    case 'disk':
    case 'h-cyl':
    case 'das':
      return 'cylinder';
    case 'diamond':
    case 'diam':
    case 'decision':
    case 'question':
      return 'diamond';
    case 'text':
      return 'text';
    default:
      return 'other';
  }
}

/**
 * Returns the visible text of a label. Mermaid stores labels as HTML, in which its own entities
 * (`#quot;`, `#35;`) appear as `&quot;` and `&#35;`. Markdown marks and icon names are removed.
 */
export function plainLabel(html: string): string {
  const text = withoutMarkdown(html)
    .replace(/<br\s*\/?>|\\n/gi, '\n')
    .replace(/(?:<\/?(?:div|p|hr|h\d|ul|ol|li|table|tr|td|th)\b[^<>]*>\s*)+/gi, '\n')
    // Mermaid takes the `#45;` of `&#45;` for its own entity, and adds a second `&`.
    .replace(/&(&#\d+;)/g, '$1')
    .replace(/(^|\s)(?:fa[bklrs]?|mdi|logos):[\w-]+/g, '$1')
    .replace(/<(script|style)\b[^<>]*>[^<]*<\/\1>|<\/?[a-z][^<>]*>/gi, '');
  return decodeHTMLStrict(text)
    // Removes zero-width spaces, which the export inserts so that Mermaid does not read a name as
    // an icon or a formula.
    .replaceAll('\u200b', '')
    .split('\n')
    .map((line) => line.replace(/\s+/g, ' ').trim())
    .join('\n')
    .trim();
}

/** Removes Markdown marks, and the backticks that Mermaid keeps in labels from `@{ label }`. */
function withoutMarkdown(text: string): string {
  const inner = /^\s*`([\s\S]*)`\s*$/.exec(text)?.[1] ?? text;
  return inner.replace(/\*\*([^*]+)\*\*/g, '$1').replace(/__([^_]+)__/g, '$1');
}
