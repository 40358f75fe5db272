import { verdictInTitle } from '../../picture/mermaid/title.ts';
import { unnamedImportName } from '../../design/model/blank-topology.ts';
import type { ImportCandidate } from '../import-candidate.ts';
import { mermaidBlocks, type CodeBlock } from '../markdown-blocks.ts';
import { comparedWithTables } from '../page-tables.ts';
import { sanitizeMermaidSource } from './parse/mermaid-source.ts';
import type { Correction } from './corrections.ts';
import { readFlowchart } from './read-flowchart.ts';
import { parseFlowchart } from './parse/flowchart-parser.ts';

const diagramWord =
  /^\s*(?:flowchart|graph|sequenceDiagram|classDiagram|stateDiagram|erDiagram|gantt|pie|mindmap|timeline|journey|gitGraph|quadrantChart|requirementDiagram|C4\w+|architecture|block|kanban|sankey|xychart|packet)\b/;

/** Whether a file is a Mermaid text, or a page that may contain some, rather than a topology. */
export function looksLikeMermaid(text: string, name: string): boolean {
  if (/\.(?:mmd|mermaid|md|markdown)$/i.test(name)) return true;
  const start = text.slice(0, 200_000);
  // JSON, unless it is a shortcode of Hugo.
  if (/^\s*(?!\{\{[<%])[{[]/.test(start) || /^apiVersion:/m.test(start)) return false;
  return diagramWord.test(sanitizeMermaidSource(start).text) || mermaidBlocks(start).length > 0;
}

/**
 * Returns every possible design in a file: the whole text if it is a diagram, otherwise each
 * Mermaid block. Empty if there is no diagram.
 * @param name file name, which the titles start with
 * @param corrections the user's corrections for shapes in any of the diagrams
 */
export async function importMermaidFile(
  text: string,
  name: string,
  corrections: readonly Correction[] = [],
): Promise<readonly ImportCandidate[]> {
  const candidates: ImportCandidate[] = [];
  for (const block of diagramsOf(text, name))
    candidates.push(await importDiagramBlock(block, name, corrections));
  return candidates;
}

function diagramsOf(text: string, name: string): readonly CodeBlock[] {
  const blocks = mermaidBlocks(text);
  if (blocks.length > 0 && !diagramWord.test(sanitizeMermaidSource(text).text)) return blocks;
  const isDiagram =
    diagramWord.test(sanitizeMermaidSource(text).text) || /\.(?:mmd|mermaid)$/i.test(name);
  return isDiagram ? [{ text, line: 1, heading: '', mermaid: true, design: '' }] : [];
}

async function importDiagramBlock(
  block: CodeBlock,
  file: string,
  corrections: readonly Correction[],
): Promise<ImportCandidate> {
  const { line, heading } = block;
  const title = heading === '' ? file : `${file} · ${heading}`;
  const parsed = await parseFlowchart(block.text);
  if (!parsed.ok) {
    const failure = {
      ...(parsed.line === undefined ? {} : { line: line + parsed.line - 1 }),
      ...(parsed.column === undefined ? {} : { column: parsed.column }),
      message: parsed.message,
    };
    return { title, line, result: { ok: false, failure }, isUnrelated: parsed.isOtherType };
  }
  const named = parsed.title ?? (heading === '' ? designNameOfFile(file) : heading);
  const flowchart = { ...parsed.flowchart, hasWeakCaption: verdictInTitle(block.text) !== 'green' };
  const drawing = { flowchart, name: named.slice(0, 200) };
  const shown = parsed.title === undefined ? title : `${file} · ${drawing.name}`;
  return { ...importParsedDiagram(drawing, line, corrections), title: shown, line };
}

/**
 * Reads a diagram again with the user's corrections.
 * @param line first line of the diagram in the file
 */
export function importParsedDiagram(
  drawing: NonNullable<ImportCandidate['drawing']>,
  line: number,
  corrections: readonly Correction[],
): Pick<ImportCandidate, 'drawing' | 'result' | 'isUnrelated'> {
  const read = readFlowchart(drawing.flowchart, drawing.name, corrections);
  const design = drawing.tables ? comparedWithTables(read.design, drawing.tables) : read.design;
  return read.ok
    ? { drawing, isUnrelated: false, result: { ok: true, design } }
    : {
        drawing,
        isUnrelated: true,
        result: { ok: false, failure: { line, message: read.message }, design },
      };
}

/**
 * Returns the file name without folders and extension: `docs/ha.zh.md` → `ha.zh`. A source without
 * an extension, such as the clipboard, gives the design no name.
 */
export function designNameOfFile(file: string): string {
  const last = file.split(/[/\\]/).at(-1) ?? file;
  return /^(.+)\.[^.]+$/.exec(last)?.[1] ?? unnamedImportName;
}
