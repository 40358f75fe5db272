import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, extname, join, posix, relative, resolve, sep } from 'node:path';
import type { Topology } from '../../design/model/topology.ts';
import { expandDesignPaths } from '../check/expand-design-paths.ts';
import { designsBelow, isFolder } from '../input/files-below.ts';
import { mayBeDesignName } from '../input/is-design-file.ts';
import { CliError } from '../cli-error.ts';
import type { Invocation } from '../command.ts';
import { readDesign } from '../input/files.ts';
import type { ReadDesign } from '../input/read-bytes.ts';
import { readFileAtCommit, filesRemovedSince, type BaseCommit } from './git.ts';

/** A design that exists in the base commit but has since been deleted or renamed. */
export interface GoneDesign {
  /** The old path, relative to the repository root. */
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

/** The absolute path with symbolic links resolved, as git reports it. The file need not exist. */
export function realPath(path: string): string {
  const whole = resolve(path);
  if (existsSync(whole)) return realpathSync.native(whole);
  return dirname(whole) === whole ? whole : join(realPath(dirname(whole)), basename(whole));
}

export function pathInRepository({ root }: BaseCommit, path: string): string {
  return relative(root, realPath(path)).split(sep).join('/');
}

/** Converts a path relative to the repository root into one relative to the working directory. */
export function pathFromCwd({ root }: BaseCommit, path: string): string {
  return relative(realPath('.'), join(root, path));
}

/**
 * Reads a design from the base commit. Undefined if the file is missing there or is not a design.
 */
export async function readBaseDesign(
  base: BaseCommit,
  path: string,
  { environment, language }: Invocation,
): Promise<ReadDesign | undefined> {
  const bytes = readFileAtCommit(base, path);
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
 * Finds the design files that the arguments match now, and those deleted or renamed since the base
 * commit. A missing path is not an error if it was a design in that commit.
 */
export async function findDesignsToCompare(
  base: BaseCommit,
  invocation: Invocation,
): Promise<BaseFiles> {
  const { positionals } = invocation;
  const given = positionals.map((path) => pathInRepository(base, path));
  const missing = filesRemovedSince(base);
  const gone: GoneDesign[] = [];
  for (const [path, renamedTo] of missing) {
    if (!given.some((each) => coversPath(each, path) || mayShareGlob(each, path))) continue;
    const design = await readBaseDesign(base, path, invocation);
    if (design === undefined || design.from === 'import') continue;
    gone.push({ path, renamedTo, topology: design.topology });
  }
  const found: string[] = [];
  for (const [at, argument] of positionals.entries()) {
    const former = gone.filter(({ path }) => coversPath(given[at] ?? '', path));
    if (former.length === 0) found.push(argument);
    else if (await isFolder(argument)) found.push(...(await designsBelow(argument)));
    else if (existsSync(argument)) found.push(argument);
    found.push(
      ...former.flatMap(({ renamedTo: to }) => (to === undefined ? [] : pathFromCwd(base, to))),
    );
  }
  return {
    files: await expandDesignPaths(found),
    gone,
    renamed: new Map([...missing].flatMap(([from, to]) => (to === undefined ? [] : [[to, from]]))),
  };
}

/** Whether the argument `given`, a file, folder or unexpanded glob, covers the design at `path`. */
function coversPath(given: string, path: string): boolean {
  const pattern = given
    .replace(/[$()+.?[\\\]^{|}]/g, String.raw`\$&`)
    .replace(/\*\*\/|\*+/g, (stars) => (stars === '**/' ? '(?:.*/)?' : '[^/]*'));
  const rest = given === '' ? path : new RegExp(`^${pattern}(?:$|/(.+))`).exec(path)?.[1];
  if (rest === undefined) return new RegExp(`^${pattern}$`).test(path);
  return mayBeDesignName(posix.basename(rest)) && !/(?:^|\/)(?:\.|node_modules\/)/.test(rest);
}

/**
 * Whether two paths share the extension, and the folder or file name. The shell expands a glob only
 * to existing files, so this finds deleted files that it would have matched.
 */
function mayShareGlob(given: string, path: string): boolean {
  return (
    extname(given) !== '' &&
    extname(given) === extname(path) &&
    (dirname(given) === dirname(path) || basename(given) === basename(path))
  );
}
