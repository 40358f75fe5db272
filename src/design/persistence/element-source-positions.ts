import { parseJsonOrYamlText } from './decode-text.ts';
import { sourcePositionTree, type SourceNode } from './source-position-tree.ts';

/**
 * A range in a text. Lines and columns count from 1, columns in UTF-16 units. The end is exclusive.
 */
export interface SourceRegion {
  readonly startLine: number;
  readonly startColumn: number;
  readonly endLine: number;
  readonly endColumn: number;
}

/**
 * Positions of the parts of a document in its text. Undefined for a part that is not in the text.
 */
export interface SourcePlaces {
  /**
   * Position of an element by its id, or of the settings `cluster` and `network` by these names.
   */
  readonly element: (id: string) => SourceRegion | undefined;
}

/** Finds positions in a text that `readDocument` has read. */
export function elementSourcePositions(text: string): SourcePlaces {
  const decoded = parseJsonOrYamlText(text, '');
  const root = decoded.ok ? sourcePositionTree(text) : undefined;
  const regionOf = createRegionFinder(text);
  const optionalRegion = (node: SourceNode | undefined): SourceRegion | undefined =>
    node === undefined ? undefined : regionOf(node);
  const byId = new Map<string, SourceNode>();
  for (const [section, value] of entriesOf(decoded.ok ? decoded.value : undefined)) {
    for (const [position, item] of Array.isArray(value) ? value.entries() : []) {
      const id = new Map(entriesOf(item)).get('id');
      const node = root?.children.get(section)?.children.get(position);
      if (typeof id === 'string' && node !== undefined && !byId.has(id)) byId.set(id, node);
    }
  }
  return {
    element: (id) => optionalRegion(byId.get(id) ?? settingsNode(root, id)),
  };
}

function settingsNode(root: SourceNode | undefined, id: string): SourceNode | undefined {
  return id === 'cluster' || id === 'network' ? root?.children.get(id) : undefined;
}

function entriesOf(value: unknown): [string, unknown][] {
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}

function createRegionFinder(text: string): (node: SourceNode) => SourceRegion {
  /** Offsets of the line starts. A byte order mark does not count as a column. */
  const lines = [text.startsWith('\uFEFF') ? 1 : 0];
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) lines.push(at + 1);
  const lineAndColumnAt = (offset: number): { line: number; column: number } => {
    let low = 0;
    let high = lines.length - 1;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((lines[middle] ?? 0) <= offset) low = middle;
      else high = middle - 1;
    }
    return { line: low + 1, column: offset - (lines[low] ?? 0) + 1 };
  };
  return ({ start, end }) => {
    const from = lineAndColumnAt(start);
    const to = lineAndColumnAt(end);
    return {
      startLine: from.line,
      startColumn: from.column,
      endLine: to.line,
      endColumn: to.column,
    };
  };
}
