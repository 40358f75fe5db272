import { readdir, readFile, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { isConfig, type GivenConfig } from '../../import/configs/read-configs.ts';
import {
  message,
  localizedTexts,
  type MessageValue,
  type Language,
} from '../../design/model/message.ts';
import {
  configTextsOf,
  mostConfigBytes,
  configTextsOrEmpty,
} from '../../import/open/config-texts.ts';
import { hasApiAddressOfNodes } from '../../import/configs/account/dialed-masters.ts';
import { looksLikePlaybook } from '../../import/configs/evaluate/playbook-file.ts';
import { onceForCopies } from '../../import/configs/pieces.ts';
import { withCollectedHosts } from '../../import/configs/tools/collected.ts';
import { isEnvFile, withEnvValues } from '../../import/open/env-values.ts';
import { mostFolderFiles } from '../../import/open/folder-files.ts';
import { CliError } from '../cli-error.ts';
import { logMessage, type CliEnvironment } from '../command.ts';
import { filesBelow, isFolder, designsBelow } from './files-below.ts';
import { readBytes } from './read-bytes.ts';

const texts = localizedTexts({
  large: 'config files are limited to 2 MB',
  empty: 'these files are empty',
  unknown: 'these were not recognised as config files',
  skipped: 'Skipped, because {reason}: {files}.',
  unnamed:
    'Not used: {files}. To fill in variables from a .env file, pass that file to quorate import after the directory.',
  more: '{files} and {rest} more',
  tooMany:
    '{folder} contains more than {mostFolderFiles} files. Specify a subdirectory. If this is a Quorate export, use its topology.json.',
});

const namedLeftOut = 3;

/**
 * Reads files and folders, recursively, for `importClusters`. Lists unrecognised files on standard
 * error. Throws CliError if a given file cannot be read.
 * @param kind if set, files of other kinds in the folders are skipped
 * @param hasNotes whether the caller prints the import notes, which already list the unrecognised
 * files
 */
export async function readConfigFiles(
  paths: readonly string[],
  environment: CliEnvironment,
  language: Language,
  kind?: string,
  hasNotes = false,
): Promise<readonly GivenConfig[]> {
  const found: GivenConfig[] = [];
  const large: string[] = [];
  const empty: string[] = [];
  const others: GivenConfig[] = [];
  const named = new Set(paths.map((path) => resolve(path)));
  const folders = new Set<string>();
  for (const path of paths) {
    if (!(await isFolder(path))) {
      const read = await configTextsOf(await readBytes(path, environment), path);
      if (!read.ok) throw new CliError(read.message);
      found.push(...read.configs);
      continue;
    }
    for (const file of await filesIn(path)) {
      folders.add(path);
      for (let at = dirname(file); resolve(at).length > resolve(path).length; at = dirname(at))
        folders.add(at);
      if (named.has(resolve(file))) continue;
      const { size } = await stat(file);
      if (size > mostConfigBytes) large.push(file);
      if (size === 0) empty.push(file);
      for (const each of await configsOfFile(file, size)) {
        (kind === undefined || each.isNotUtf8 || isConfig(each, kind) ? found : others).push({
          ...each,
          isInFolder: true,
        });
      }
    }
  }
  const filled = withEnvValues(found, (file) => paths.includes(file), resolve);
  const unnamed = (await unusedEnvFiles(folders, [...filled, ...others])).filter(
    (file) => !named.has(resolve(file)),
  );
  if (unnamed.length > 0)
    logMessage(
      { environment, language },
      message(texts.unnamed, { files: hasNotes ? unnamed : shortFileList(unnamed) }),
    );
  const unknown = (kind === undefined ? unrecognisedFiles(hasNotes ? [] : filled) : others)
    .map(({ file }) => file)
    .filter((file) => !large.includes(file) && !empty.includes(file));
  for (const [reason, files] of [
    [message(texts.large), large],
    [message(texts.empty), empty],
    [message(texts.unknown), unknown],
  ] as const) {
    if (files.length > 0)
      logMessage(
        { environment, language },
        message(texts.skipped, { reason, files: hasNotes ? files : shortFileList(files) }),
      );
  }
  return filled;
}

const configsOfFile = (file: string, size: number): Promise<readonly GivenConfig[]> =>
  configTextsOrEmpty(file, size, () => readFile(file).catch(() => undefined));

/** The `.env` files in `folders`, including hidden ones, except configs such as `etcd.env`. */
async function unusedEnvFiles(
  folders: ReadonlySet<string>,
  all: readonly GivenConfig[],
): Promise<string[]> {
  const files = new Set<string>();
  for (const folder of folders) {
    for (const entry of await readdir(folder, { withFileTypes: true }))
      if (isEnvFile(entry.name) && !entry.isDirectory()) files.add(join(folder, entry.name));
  }
  return [...files].filter((file) => !all.some((each) => each.file === file && isConfig(each)));
}

/**
 * The files to report as unrecognised. None if there is a playbook, which can use any file. Files
 * from `collect.sh` are exempt, because it copies only those that programs read.
 */
function unrecognisedFiles(all: readonly GivenConfig[]): readonly GivenConfig[] {
  if (all.some(looksLikePlaybook)) return [];
  const isRecognised = onceForCopies(isConfig);
  return withCollectedHosts(all).filter(
    (each) =>
      each.host === undefined &&
      !each.isEnv &&
      !each.isNotUtf8 &&
      !isRecognised(each) &&
      !hasApiAddressOfNodes(each),
  );
}

function shortFileList(files: readonly string[]): MessageValue {
  const rest = files.length - namedLeftOut;
  return rest > 0 ? message(texts.more, { files: files.slice(0, namedLeftOut), rest }) : files;
}

async function filesIn(folder: string): Promise<string[]> {
  const files: string[] = [];
  for await (const path of filesBelow(folder)) {
    if (files.push(path) > mostFolderFiles) {
      throw new CliError(message(texts.tooMany, { folder, mostFolderFiles }));
    }
  }
  return files;
}

/**
 * Whether `path` is a folder to import as config files. False if it has a design but no config or
 * playbook. An exported bundle has both.
 */
export async function isFolderOfConfigs(path: string): Promise<boolean> {
  if (!(await isFolder(path))) return false;
  if ((await designsBelow(path)).length === 0) return true;
  for (const file of await filesIn(path)) {
    const configs = await configsOfFile(file, (await stat(file)).size);
    if (configs.some((each) => isConfig(each) || looksLikePlaybook(each))) return true;
  }
  return false;
}
