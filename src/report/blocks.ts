import { asciidocTable } from '../format/asciidoc.ts';
import {
  markdownHeading,
  markdownList,
  markdownTable,
  markdownText,
  withoutBraces,
} from '../format/markdown.ts';
import { xmlText } from '../format/xml.ts';

export interface Table {
  readonly kind: 'table';
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** How many rows at the top are emphasised. */
  readonly strong?: number;
}

/** A part of a document. All texts are free text, which the writers quote. */
export type Block =
  | { readonly kind: 'heading'; readonly level: 1 | 2; readonly text: string }
  | { readonly kind: 'paragraph'; readonly strong?: string; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | Table;

export function markdownOf(block: Block): string {
  switch (block.kind) {
    case 'heading':
      return markdownHeading(block.level, block.text);
    case 'paragraph': {
      const strong = block.strong === undefined ? '' : `**${markdownText(block.strong.trim())}**`;
      return `${strong} ${markdownText(block.text)}`.trim();
    }
    case 'list':
      return markdownList(block.items.map(markdownText));
    case 'table':
      return markdownTable(block.head, block.rows);
  }
}

/** A table for a page of a site. MDX and Hugo would run what is in braces. */
export function tableForPage(
  format: 'markdown' | 'hugo' | 'asciidoc',
  { head, rows }: Table,
): string {
  return `${format === 'asciidoc' ? asciidocTable(head, rows) : withoutBraces(markdownTable(head, rows))}\n`;
}

const cell = 'border:1px solid #c9d0d9;padding:5px 9px;text-align:left;vertical-align:top';

/** Tables carry their own styles, because Word and Confluence drop style sheets. */
export function htmlOf(block: Block): string {
  switch (block.kind) {
    case 'heading':
      return `<h${block.level}>${xmlText(block.text)}</h${block.level}>`;
    case 'paragraph': {
      const strong = block.strong === undefined ? '' : `<b>${xmlText(block.strong)}</b> `;
      return `<p>${strong}${xmlText(block.text)}</p>`;
    }
    case 'list':
      return `<ul>${block.items.map((item) => `<li>${xmlText(item)}</li>`).join('')}</ul>`;
    case 'table': {
      const head = block.head.map(
        (text) => `<th style="${cell};background:#f1f3f5">${xmlText(text)}</th>`,
      );
      const rows = block.rows.map((row, at) =>
        row
          .map(xmlText)
          .map(
            (text) =>
              `<td style="${cell}">${at < (block.strong ?? 0) ? `<b>${text}</b>` : text}</td>`,
          ),
      );
      const lines = [head, ...rows].map((cells) => `<tr>${cells.join('')}</tr>`);
      return ['<table style="border-collapse:collapse;width:100%">', ...lines, '</table>'].join(
        '\n',
      );
    }
  }
}
