/**
 * What every report consists of: reviews, runbooks, plans, READMEs and answers in the terminal. A
 * report is a list of blocks with messages, independent of language and format. The
 * printers in this folder quote all data, so a report never does.
 */
import type { Localized, Message } from '../../design/model/message.ts';
import type { Inline } from './inline.ts';

export type HeadingLevel = 1 | 2 | 3 | 4;

export interface TableBlock<Cell extends Inline = Inline> {
  readonly kind: 'table';
  /** The header cells. Empty for a table without a header. */
  readonly head: readonly Cell[];
  readonly rows: readonly (readonly Cell[])[];
}

export type Block =
  | { readonly kind: 'heading'; readonly level: HeadingLevel; readonly text: Inline }
  | { readonly kind: 'paragraph' | 'warning'; readonly text: Inline }
  | { readonly kind: 'list'; readonly items: readonly Inline[]; readonly numbered?: boolean }
  | TableBlock
  | {
      readonly kind: 'code';
      readonly syntax: 'sh' | 'text' | 'yaml' | 'diff' | 'mermaid';
      readonly text: string;
    }
  /** `source` is a relative path or a `data:` address. */
  | {
      readonly kind: 'picture';
      readonly source: string;
      readonly alternative: Inline;
      readonly size?: { readonly width: number; readonly height: number };
    }
  /** A hidden comment in the file's source, such as the version that wrote it. */
  | { readonly kind: 'comment'; readonly text: string }
  /** Blocks that belong together. The terminal indents them below the title, without empty lines. */
  | {
      readonly kind: 'group';
      readonly title?: Inline;
      readonly number?: number;
      readonly blocks: readonly Block[];
    };

/** Input for `flattenBlocks`. A message becomes a paragraph, and `false` and `undefined` are skipped. */
export type BlockPart = Block | Message | Localized | false | undefined | readonly BlockPart[];

/** Flattens `parts` into a list of blocks, dropping absent parts and empty lists. */
export function flattenBlocks(...parts: readonly BlockPart[]): readonly Block[] {
  return parts.flatMap((part): readonly Block[] => {
    if (part === undefined || part === false) return [];
    if ('length' in part) return part.flatMap((each) => flattenBlocks(each));
    if (!('kind' in part)) return [paragraph(part)];
    return part.kind === 'list' && part.items.length === 0 ? [] : [part];
  });
}

export const heading = (level: HeadingLevel, text: Inline): Block => ({
  kind: 'heading',
  level,
  text,
});
export const paragraph = (text: Inline): Block => ({ kind: 'paragraph', text });
export const warningBlock = (text: Inline): Block => ({ kind: 'warning', text });
export const listBlock = (items: readonly Inline[]): Block => ({ kind: 'list', items });
export const hiddenComment = (text: string): Block => ({ kind: 'comment', text });

export function tableBlock<Cell extends Inline = Inline>(
  head: readonly NoInfer<Cell>[],
  rows: readonly (readonly NoInfer<Cell>[])[],
): TableBlock<Cell> {
  return { kind: 'table', head, rows };
}

/** A code block of shell commands. The caller must already have quoted them with `format/`. */
export function shellBlock(lines: readonly string[]): Block {
  return { kind: 'code', syntax: 'sh', text: `${lines.join('\n')}\n` };
}

export function groupBlock(title: Inline, ...parts: readonly BlockPart[]): Block {
  return { kind: 'group', title, blocks: flattenBlocks(parts) };
}

/** A group that begins with its number: `2. Add master m3`. */
export function numberedGroup(
  number: number,
  title: Inline,
  ...parts: readonly BlockPart[]
): Block {
  return { kind: 'group', number, title, blocks: flattenBlocks(parts) };
}

export function untitledGroup(...parts: readonly BlockPart[]): Block {
  return { kind: 'group', blocks: flattenBlocks(parts) };
}
