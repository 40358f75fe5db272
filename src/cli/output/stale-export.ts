import { readFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { checksumOfText } from '../../bundle/zip/checksum-list.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { withDefaultVersions } from '../../design/model/provenance/default-versions.ts';
import type { Topology } from '../../design/model/topology.ts';
import { toolVersion } from '../../design/model/version.ts';
import {
  reprintedJson,
  shortHashOfDesignText,
  shortTopologyHash,
} from '../../design/persistence/topology-hash.ts';
import { writeDocument } from '../../design/persistence/write-document.ts';
import { filesBelow, isFolder } from '../input/files-below.ts';
import type { ExistingExport } from '../input/read-export.ts';
import { pastablePath, shellArgument } from '../shell-path.ts';

const texts = localizedTexts({
  stale:
    '{output} is out of date, because it was exported from a different version of the design. Export again: {command}',
  changed: '{files} {count|was|were} edited or removed after the export.',
});

const mostNamed = 10;

/** Says that the export `output` is out of date, with the command that renews it from `source`. */
export function staleExportNote(source: string, output: string): Message {
  const [from, to] = [pastablePath(source, 'DESIGN'), pastablePath(output, 'EXPORT')].map(
    shellArgument,
  );
  return message(texts.stale, { output, command: `quorate export ${from} -o ${to}` });
}

/**
 * Whether the files of an export were written for its `topology.json`, or for `design`. False if
 * somebody has edited that file since, so that it can equal the design while the configs do not.
 */
export function isWrittenForItsDesign(
  { header = '', checksums, designText }: ExistingExport,
  design: Topology,
): boolean {
  const listed = checksums.get('topology.json');
  // Prefers the list, because the hash leaves out notes. A formatter may have rewritten the file.
  if (listed !== undefined)
    return [designText, reprintedJson(designText) ?? writeDocument(design)]
      .map(checksumOfText)
      .includes(listed);
  const hashes = [
    shortHashOfDesignText(designText),
    shortTopologyHash(withDefaultVersions(design)),
  ];
  return hashes.some((hash) => hash !== undefined && header.includes(hash));
}

/** Whether this version of Quorate wrote the export. Another can write other configs for a design. */
export function isFromThisVersion({ header = '' }: Pick<ExistingExport, 'header'>): boolean {
  return /Quorate (\d+\.\d+\.\d+)/.exec(header)?.[1] === toolVersion;
}

/** Documents, which a formatter may rewrite, and the files that have their own rules. */
const mayDiffer = /^docs\/|\.md$|^topology\.json$|\.gitignore$/;

/** The configs, scripts and inventories of the export in `folder` that are edited or missing. */
export async function changedExportFiles(
  folder: string,
  { checksums }: ExistingExport,
): Promise<string[]> {
  const changed: string[] = [];
  for (const [path, checksum] of checksums) {
    if (mayDiffer.test(path)) continue;
    const text = await readFile(join(folder, path), 'utf8').catch(() => '');
    if (checksumOfText(text) !== checksum) changed.push(path);
  }
  return changed;
}

export function changedFilesNote(paths: readonly string[]): Message {
  const files = paths.length > mostNamed ? [...paths.slice(0, mostNamed), '…'] : paths;
  return message(texts.changed, { files, count: paths.length });
}

/** Whether `hosts/` in `folder` has a file that the export has not written. */
export async function hasUnlistedHostFiles(
  folder: string,
  { checksums }: ExistingExport,
): Promise<boolean> {
  const hosts = join(folder, 'hosts');
  if (!(await isFolder(hosts))) return false;
  for await (const file of filesBelow(hosts))
    if (!checksums.has(relative(folder, file).replaceAll(sep, '/'))) return true;
  return false;
}
