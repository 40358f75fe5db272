import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, extname, join, posix, relative, resolve, sep } from 'node:path';
import type { Topology } from '../../design/model/topology.ts';
import { designFiles } from '../check/design-files.ts';
import { designFilePattern, designsBelow, isFolder } from '../files-below.ts';
import { CliError } from '../cli-error.ts';
import type { Invocation } from '../command.ts';
import { readDesign } from '../files.ts';
import type { ReadDesign } from '../read-bytes.ts';
import { fileInBase, goneSince, type BaseCommit } from './git.ts';

/** A design of the base whose file is no longer at its path. */
export interface GoneDesign {
  /** From the root of the repository. */
  readonly path: string;
  readonly renamedTo: string | undefined;
  readonly topology: Topology;
}

export interface BaseFiles {
  /** The designs to check. */
  readonly files: readonly string[];
  readonly gone: readonly GoneDesign[];
  /** The old path of each renamed file, by its new one. */
  readonly renamed: ReadonlyMap<string, string>;
}

/** The path without symbolic links, as git knows it. The file need not exist. */
export function realPath(path: string): string {
  const whole = resolve(path);
  if (existsSync(whole)) return realpathSync.native(whole);
  return dirname(whole) === whole ? whole : join(realPath(dirname(whole)), basename(whole));
}

export function pathInRepository({ root }: BaseCommit, path: string): string {
  return relative(root, realPath(path)).split(sep).join('/');
}

/** A path from the root of the repository, as the user would type it. */
export function shownPath({ root }: BaseCommit, path: string): string {
  return relative(realPath('.'), join(root, path));
}

/** A design as the base has it. Undefined if the file is no design. */
export async function designInBase(
  base: BaseCommit,
  path: string,
  { environment, language }: Invocation,
): Promise<ReadDesign | undefined> {
  const bytes = fileInBase(base, path);
  if (bytes === undefined) return undefined;
  const silent = { ...environment, readStandardInput: async () => bytes, log: () => undefined };
  try {
    return await readDesign('-', silent, language);
  } catch (error) {
    if (error instanceof CliError) return undefined;
    throw error;
  }
}

/**
 * The designs that the arguments name now, and those that they named in the base. An argument that
 * names nothing any longer is no error if it named a design in the base.
 */
export async function baseFiles(base: BaseCommit, invocation: Invocation): Promise<BaseFiles> {
  const { positionals } = invocation;
  const given = positionals.map((path) => pathInRepository(base, path));
  const missing = goneSince(base);
  const gone: GoneDesign[] = [];
  for (const [path, renamedTo] of missing) {
    if (!given.some((each) => names(each, path) || isAlike(each, path))) continue;
    const design = await designInBase(base, path, invocation);
    if (design === undefined || design.from === 'import') continue;
    gone.push({ path, renamedTo, topology: design.topology });
  }
  const found: string[] = [];
  for (const [at, argument] of positionals.entries()) {
    const former = gone.filter(({ path }) => names(given[at] ?? '', path));
    if (former.length === 0) found.push(argument);
    else if (await isFolder(argument)) found.push(...(await designsBelow(argument)));
    else if (existsSync(argument)) found.push(argument);
    found.push(
      ...former.flatMap(({ renamedTo: to }) => (to === undefined ? [] : shownPath(base, to))),
    );
  }
  return {
    files: await designFiles(found),
    gone,
    renamed: new Map([...missing].flatMap(([from, to]) => (to === undefined ? [] : [[to, from]]))),
  };
}

/** Whether a file, a folder, or a pattern for which the shell found nothing, includes a path. */
function names(given: string, path: string): boolean {
  const pattern = given
    .replace(/[$()+.?[\\\]^{|}]/g, String.raw`\$&`)
    .replace(/\*\*\/|\*+/g, (stars) => (stars === '**/' ? '(?:.*/)?' : '[^/]*'));
  const rest = given === '' ? path : new RegExp(`^${pattern}(?:$|/(.+))`).exec(path)?.[1];
  if (rest === undefined) return new RegExp(`^${pattern}$`).test(path);
  return (
    designFilePattern.test(posix.basename(rest)) && !/(?:^|\/)(?:\.|node_modules\/)/.test(rest)
  );
}

/** The shell expands a pattern to the files that are left, so a deleted file counts if it is like them. */
function isAlike(given: string, path: string): boolean {
  return (
    extname(given) !== '' &&
    extname(given) === extname(path) &&
    (dirname(given) === dirname(path) || basename(given) === basename(path))
  );
}
