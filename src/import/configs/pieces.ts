import type { Table } from '../../design/lists/column-fields.ts';
import type { ListChoices } from '../../design/lists/list-row.ts';
import { readTable } from '../../design/lists/read-table.ts';
import { codeBlocks } from '../markdown-blocks.ts';
import type { ConfigReader, GivenConfig } from './facts.ts';
import { configReaders } from './registry.ts';
import { terraformReader } from './terraform/terraform.ts';
import { hasHeredoc } from './text/shell-text.ts';
import { hostTableIn, hostTableReader } from './tools/host-table.ts';
import { tablesByCluster } from './tools/table-columns.ts';

/** A config within a file, at its original line numbers, with its reader. */
export interface ConfigPiece {
  readonly text: string;
  readonly reader: ConfigReader;
  /** Whether it is a code block or table in documentation. */
  readonly isQuoted?: true;
}

/**
 * Matches source code files, which are skipped because any configs in them are templates or test
 * data.
 */
const program =
  /\.(?:[cm]?[jt]sx?|py|go|java|kt|rs|rb|php|c|h|cc|cpp|cs|css|html?|vue|svelte|lock|sum)$/i;

const readersOfPrograms = configReaders.filter((each) => each !== hostTableReader);

/** The folders of a path up to that of its host, as in `hosts/cp-1/` or `cp-1/` before `etc/`. */
const hostFolder = /^.*?(?:\bhosts[/\\][^/\\]+[/\\]|[/\\](?=etc[/\\]))/;

/**
 * Makes `examine` run once for a file that many hosts have with the same path and text. In an
 * export, most files are such copies.
 */
export function onceForCopies<T, Given extends GivenConfig = GivenConfig>(
  examine: (given: Given) => T,
): (given: Given) => T {
  const results = new Map<string, T>();
  return (given) => {
    if (given.list) return examine(given);
    const key = `${given.file.replace(hostFolder, '')}\n${given.text}`;
    if (!results.has(key)) results.set(key, examine(given));
    return results.get(key) as T;
  };
}

/**
 * Returns the configs in a text: the text itself, the code blocks and tables of a Markdown page, or
 * the files that a script writes. Empty if no reader knows any of them.
 */
export function findConfigsInText(
  text: string,
  file: string,
  list?: ListChoices,
): readonly ConfigPiece[] {
  // A NUL byte means a binary file that was decoded as text.
  if (program.test(file) || text.includes('\0')) return [];
  const tablePieces = (table: Table | undefined): ConfigPiece[] =>
    ((table && tablesByCluster(text, table, list)) ?? [text]).map((each) => ({
      text: each,
      reader: hostTableReader,
    }));
  if (list) {
    const reading = readTable(text);
    return tablePieces(reading.ok ? reading.table : undefined);
  }
  const blocks = codeBlocks(text);
  if (blocks.length === 0) {
    const readers = readersFor(text, file, readersOfPrograms);
    if (readers.length > 0) return readers.map((reader) => ({ text, reader }));
    const table = hostTableIn(text, file);
    if (table) return tablePieces(table);
  }
  const configsOfCodeBlock = (block: Block, readers: readonly ConfigReader[]): ConfigPiece[] =>
    readers.map((reader) => ({
      text: '\n'.repeat(block.line - 1) + block.text,
      reader,
      isQuoted: true,
    }));
  const pieces = blocks.flatMap((block) =>
    // Skips Terraform, because a code block is only a part of a project or a state.
    configsOfCodeBlock(
      block,
      block.mermaid ? [] : readersFor(block.text, file).filter((each) => each !== terraformReader),
    ),
  );
  const isInBlock = ({ line }: Block): boolean =>
    blocks.some((block) => line >= block.line && line < block.line + block.text.split('\n').length);
  const tables = markdownTablesIn(text).filter(
    (each) => hostTableReader.canRead(each.text, file) && !isInBlock(each),
  );
  return [...tables.flatMap((table) => configsOfCodeBlock(table, [hostTableReader])), ...pieces];
}

interface Block {
  readonly text: string;
  readonly line: number;
}

/** The tables of a Markdown page. */
function markdownTablesIn(page: string): Block[] {
  const tables: { text: string; line: number }[] = [];
  let isOpen = false;
  for (const [at, line] of page.split('\n').entries()) {
    const isRow = line.trimStart().startsWith('|');
    if (isRow && !isOpen) tables.push({ text: '', line: at + 1 });
    const table = tables.at(-1);
    if (isRow && table !== undefined) table.text += `${line}\n`;
    isOpen = isRow;
  }
  return tables;
}

/**
 * Returns the first reader that recognises `text`, or all of them if it is a script that writes
 * files.
 */
function readersFor(text: string, file: string, readers = configReaders): readonly ConfigReader[] {
  const recognises = (reader: ConfigReader): boolean => reader.canRead(text, file);
  const first = readers.find(recognises);
  if (first === undefined) return [];
  return first !== terraformReader && hasHeredoc(text) ? readers.filter(recognises) : [first];
}
