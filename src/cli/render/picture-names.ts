import { readdir, readFile } from 'node:fs/promises';
import { dirname, join, relative, resolve, sep } from 'node:path';
import {
  blocksInPage,
  pictureFileName,
  parseMarkerArguments,
  type BlockWords,
} from './block-words.ts';
import { markdownPagePattern } from '../input/files-below.ts';

/** A picture file that a Markdown page in the folder asks for. */
interface WantedPicture {
  /** The path of its design, relative to the folder. */
  readonly design: string;
  /** The picture's default file name, used unless another design needs it too. */
  readonly plain: string;
  readonly isShown: boolean;
}

/**
 * The names of pictures next to Markdown pages. A picture is named after its design. If the pages
 * of a folder show two designs with the same name, such as `prod/cluster.json` and
 * `staging/cluster.json`, one keeps `cluster.svg`, and the other becomes `staging-cluster.svg`. All
 * pages of the folder count, so that a name does not depend on which pages are updated together.
 */
export class PictureNames {
  readonly #folders = new Map<string, Promise<ReadonlyMap<string, string>>>();

  /** The picture's file name for the marker in `page` that has these `words`. */
  async nameFor(page: string, words: readonly string[]): Promise<string> {
    const folder = resolve(dirname(page));
    const names =
      this.#folders.get(folder) ?? picturesUsedInFolder(folder).then(assignPictureNames);
    this.#folders.set(folder, names);
    const { design, plain } = pictureOfMarker(folder, parseMarkerArguments(words), '');
    return (await names).get(pictureKey(design, plain)) ?? plain;
  }
}

function pictureKey(design: string, plain: string): string {
  return JSON.stringify([design, plain]);
}

async function picturesUsedInFolder(folder: string): Promise<WantedPicture[]> {
  const pages = (await readdir(folder)).filter((name) => markdownPagePattern.test(name));
  const wanted: WantedPicture[] = [];
  for (const name of pages.toSorted()) {
    const text = await readFile(join(folder, name), 'utf8').catch(() => '');
    const page = blocksInPage(text);
    // Skips pages with invalid markers. Their errors are reported when they are updated themselves.
    for (const block of page.ok ? page.blocks : []) {
      const words = tryParseMarker(block.words);
      if (words?.values.view === 'canvas')
        wanted.push(pictureOfMarker(folder, words, block.content));
    }
  }
  return wanted;
}

function pictureOfMarker(folder: string, words: BlockWords, content: string): WantedPicture {
  const [named = ''] = words.positionals;
  const design = relative(folder, resolve(folder, named)).split(sep).join('/');
  const plain = pictureFileName(words);
  const isShown = [plain, encodeURI(plain)].some((link) =>
    content
      .split(link)
      .slice(0, -1)
      .some((before) => /[(<"/]$/.test(before)),
  );
  return { design, plain, isShown };
}

function tryParseMarker(words: readonly string[]): BlockWords | undefined {
  try {
    return parseMarkerArguments(words);
  } catch {
    return undefined;
  }
}

function assignPictureNames(wanted: readonly WantedPicture[]): ReadonlyMap<string, string> {
  // Sorts by priority for the default file name: first pictures that a page already shows, then
  // designs with the shortest path.
  const depth = ({ design }: WantedPicture): number => design.split('/').length;
  const inOrder = wanted.toSorted(
    (a, b) =>
      Number(b.isShown) - Number(a.isShown) ||
      depth(a) - depth(b) ||
      (a.design < b.design ? -1 : 1),
  );
  const names = new Map<string, string>();
  const taken = new Set<string>();
  const others: WantedPicture[] = [];
  for (const picture of inOrder) {
    const key = pictureKey(picture.design, picture.plain);
    if (names.has(key)) continue;
    if (taken.has(picture.plain)) others.push(picture);
    else {
      taken.add(picture.plain);
      names.set(key, picture.plain);
    }
  }
  for (const { design, plain } of others) {
    const key = pictureKey(design, plain);
    if (names.has(key)) continue;
    const name = unusedPictureName(design, plain, taken);
    taken.add(name);
    names.set(key, name);
  }
  return names;
}

/**
 * Makes `plain` unique by prefixing the design's folders, as in `staging-cluster.svg`, or else by
 * appending a number.
 */
function unusedPictureName(design: string, plain: string, taken: ReadonlySet<string>): string {
  const folders = design
    .split('/')
    .slice(0, -1)
    .filter((part) => part !== '..')
    .map((part) => part.replace(/[^\p{L}\p{N}]+/gu, '-').replace(/^-|-$/g, ''));
  for (let count = 1; count <= folders.length; count += 1) {
    const name = [...folders.slice(-count), plain].join('-');
    if (!taken.has(name)) return name;
  }
  let number = 2;
  const numberedName = (): string => plain.replace(/\.\w+$/, `-${number}$&`);
  while (taken.has(numberedName())) number += 1;
  return numberedName();
}
