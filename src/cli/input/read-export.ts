import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { strFromU8 } from 'fflate';
import { checksumListPath, parseChecksumList } from '../../bundle/zip/checksum-list.ts';
import { readDocument } from '../../design/persistence/read-document.ts';
import { unzipUpTo } from '../../design/persistence/unzip-up-to.ts';
import type { Topology } from '../../design/model/topology.ts';
import { maxTopologyBytes } from '../../import/open/bundle-zip.ts';
import { isFromQuorate, quorateHeaderOf } from '../output/quorate-header.ts';

/** What a folder or zip that `export` has written says about itself. */
export interface ExistingExport {
  readonly isZip: boolean;
  /** The “Made by Quorate” line of `README.md`, with the version and the hash of the design. */
  readonly header: string | undefined;
  /** The checksums by path, as the last export has listed them. Empty if it has no list. */
  readonly checksums: ReadonlyMap<string, string>;
  /** The text of `topology.json`. Empty if that file is missing. */
  readonly designText: string;
  /** Undefined if `topology.json` is missing or invalid. */
  readonly design: Topology | undefined;
  /** Whether it has the whole bundle, and not only “Config files”. */
  readonly isWhole: boolean;
}

/** The whole bundle has this file in every version, and “Config files” in none. */
const wholeBundleMark = 'inventory.txt';
const wanted = ['README.md', 'topology.json', checksumListPath, wholeBundleMark];

/** Reads the export in a folder or zip. Undefined if `path` is anything else, or is missing. */
export async function readExport(path: string): Promise<ExistingExport | undefined> {
  const found = await stat(path).catch(() => undefined);
  const isZip = found?.isFile() === true;
  const texts = await (isZip ? textsInZip(path) : textsInFolder(path));
  const textOf = (name: string): string => texts.get(name) ?? '';
  const header = quorateHeaderOf(textOf('README.md'));
  const checksums = parseChecksumList(textOf(checksumListPath));
  if (header?.includes(' from topology ') !== true && !checksums.has('topology.json'))
    return undefined;
  const designText = textOf('topology.json');
  const read = readDocument(designText, '');
  // The list decides if there is one, because an earlier export can have left the file.
  const isWhole =
    checksums.size > 0 ? checksums.has(wholeBundleMark) : isFromQuorate(textOf(wholeBundleMark));
  const design = read.ok ? read.topology : undefined;
  return { isZip, header, checksums, designText, design, isWhole };
}

async function textsInFolder(folder: string): Promise<ReadonlyMap<string, string>> {
  const texts = new Map<string, string>();
  for (const name of wanted)
    texts.set(name, await readFile(join(folder, name), 'utf8').catch(() => ''));
  return texts;
}

async function textsInZip(file: string): Promise<ReadonlyMap<string, string>> {
  const bytes = await readFile(file).catch(() => new Uint8Array());
  const limits = { each: maxTopologyBytes, all: wanted.length * maxTopologyBytes };
  const found = unzipUpTo(bytes, (name) => wanted.includes(name), limits);
  if (typeof found === 'string') return new Map();
  return new Map(Array.from(found, ([name, content]) => [name, strFromU8(content)]));
}
