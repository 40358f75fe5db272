import { strFromU8, strToU8, zipSync, type Zippable } from 'fflate';
import { fileSlug, uniqueNames } from '../../format/slug.ts';
import {
  localizedTexts,
  message,
  type Localized,
  type Message,
  type MessageData,
} from '../model/message.ts';
import { unzipUpTo } from '../persistence/unzip-up-to.ts';

/** A saved version of a design, which is exported together with it. */
export interface LibraryVersion {
  readonly id: string;
  readonly name: string;
  readonly note: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  /** Whether the user saved it, or the page did so automatically. */
  readonly origin: 'user' | 'restore' | 'export';
  readonly text: string;
}

/** A design for a zip with several designs. */
export interface LibraryDesign {
  readonly id: string;
  readonly name: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  /** The document as `writeDocument` prints it. */
  readonly text: string;
  readonly versions: readonly LibraryVersion[];
}

/**
 * A document from a zip, not validated yet. Id and date are present only if the zip has valid ones.
 */
export interface LibraryEntry {
  readonly file: string;
  readonly text: string;
  readonly id: string | undefined;
  readonly savedAt: number | undefined;
  readonly versions: readonly LibraryVersion[];
}

export type LibraryZipResult =
  | { readonly ok: true; readonly entries: readonly LibraryEntry[] }
  | { readonly ok: false; readonly message: Message };

/** Limits for reading a zip: number of designs, bytes of each one, and total bytes. */
export const libraryLimits = {
  designs: 1000,
  designBytes: 20_000_000,
  totalBytes: 200_000_000,
} as const;

const manifestName = 'quorate-library.json';
const versionFolder = 'versions/';
/**
 * The file extension of saved versions. It is not `.topology.json`, so that they are not read as
 * separate designs.
 */
const versionEnding = '.version.json';
/**
 * The timestamp of every zip entry. It is fixed at the earliest possible one, so that the same
 * designs give the same bytes.
 */
const entryTime = new Date(1980, 0, 1);

const texts = localizedTexts({
  broken: '{file} is not a valid zip. It may be incomplete. Download or copy it again.',
  none: '{file} does not contain any designs. Choose a zip made with “Export all”, or one with *.topology.json files.',
  tooMany: '{file} contains more than {designs} designs. Import it in parts.',
  tooMuch:
    '{file} was not read, because it contains a design larger than {one} MB, or more than {total} MB in total. Import it in parts.',
});

/**
 * Prints all designs as one zip: a topology file for each, their versions, and a list of ids, names
 * and dates.
 */
export function writeLibraryZip(designs: readonly LibraryDesign[]): Uint8Array<ArrayBuffer> {
  const files = uniqueNames(
    designs.map(({ name }) => `${fileSlug(name, 'design')}.topology.json`),
    (name) => name,
    120,
  );
  const options = { level: 6, mtime: entryTime } as const;
  const zip: Zippable = {};
  const list = designs.map(({ id, savedAt, text, versions }, at) => {
    const file = files[at] ?? '';
    zip[file] = [strToU8(text), options];
    const folder = `${versionFolder}${file.slice(0, -'.topology.json'.length)}`;
    const kept = versions.map((version, position) => {
      const path = `${folder}/${position + 1}${versionEnding}`;
      zip[path] = [strToU8(version.text), options];
      const { id: versionId, name, note, savedAt: time, origin } = version;
      return { file: path, id: versionId, name, note, savedAt: time, origin };
    });
    return { file, id, savedAt, ...(kept.length > 0 && { versions: kept }) };
  });
  const manifest = { format: 'quorate-library', version: 1, designs: list };
  zip[manifestName] = [strToU8(`${JSON.stringify(manifest, null, 2)}\n`), options];
  return new Uint8Array(zipSync(zip));
}

/**
 * Reads the `*.topology.json` files of a zip with their saved versions, or the `topology.json` of
 * an exported bundle. Nothing else is unpacked, and nothing beyond {@link libraryLimits}.
 */
export function readLibraryZip(bytes: Uint8Array, file: string): LibraryZipResult {
  const failWith = (text: Localized, data: MessageData = {}): LibraryZipResult => ({
    ok: false,
    message: message(text, { file, ...data }),
  });
  const { designs: most, designBytes, totalBytes } = libraryLimits;
  const tooMuch = { one: designBytes / 1_000_000, total: totalBytes / 1_000_000 };
  const unpacked = unzipUpTo(
    bytes,
    (path) => isTopologyFile(path) || path === manifestName || isVersionFile(path),
    { each: designBytes, all: totalBytes },
  );
  if (unpacked === 'damaged') return failWith(texts.broken);
  if (unpacked === 'too-large') return failWith(texts.tooMuch, tooMuch);
  const contents = new Map(Array.from(unpacked, ([path, content]) => [path, strFromU8(content)]));
  const designs = [...contents].filter(([path]) => isTopologyFile(path));
  if (designs.length > most) return failWith(texts.tooMany, { designs: most });
  const known = readManifest(contents.get(manifestName));
  const entries = designs.map(([name, text]): LibraryEntry => {
    const { id, savedAt, versions = [] } = known.get(name) ?? {};
    return {
      file: name,
      text,
      id,
      savedAt,
      versions: versions.flatMap(({ file: path, ...version }) => {
        const kept = contents.get(path);
        return kept === undefined ? [] : [{ ...version, text: kept }];
      }),
    };
  });
  return entries.length === 0 ? failWith(texts.none) : { ok: true, entries };
}

function isTopologyFile(path: string): boolean {
  const name = path.slice(path.lastIndexOf('/') + 1);
  // Skip hidden files, because macOS adds a `._` twin of each file to a zip.
  return !name.startsWith('.') && (name === 'topology.json' || name.endsWith('.topology.json'));
}

function isVersionFile(path: string): boolean {
  return path.startsWith(versionFolder) && path.endsWith(versionEnding);
}

/** Information about a file from the manifest. */
interface Listed {
  readonly id?: string;
  readonly savedAt?: number;
  readonly versions: readonly (Omit<LibraryVersion, 'text'> & { readonly file: string })[];
}

/** Reads the manifest and keeps only valid entries. */
function readManifest(text = ''): Map<string, Listed> {
  const known = new Map<string, Listed>();
  let designs: unknown;
  try {
    designs = (JSON.parse(text) as { designs?: unknown }).designs;
  } catch {
    return known;
  }
  for (const { file, id, savedAt, versions } of recordsOf(designs)) {
    if (typeof file !== 'string') continue;
    known.set(file, {
      ...(isId(id) && { id }),
      ...(isTimestamp(savedAt) && { savedAt }),
      versions: recordsOf(versions).flatMap((version) =>
        isId(version['id']) && isTimestamp(version['savedAt'])
          ? [
              {
                file: truncatedString(version['file'], 200),
                id: version['id'],
                name: truncatedString(version['name'], 120),
                note: truncatedString(version['note'], 2000),
                savedAt: version['savedAt'],
                origin:
                  version['origin'] === 'user' || version['origin'] === 'export'
                    ? version['origin']
                    : 'restore',
              },
            ]
          : [],
      ),
    });
  }
  return known;
}

function recordsOf(value: unknown): Readonly<Record<string, unknown>>[] {
  const items: unknown[] = Array.isArray(value) ? value : [];
  return items.map((item) => (item ?? {}) as Record<string, unknown>);
}

function isId(value: unknown): value is string {
  return typeof value === 'string' && /^[\w-]{1,64}$/.test(value);
}

function isTimestamp(value: unknown): value is number {
  return typeof value === 'number' && value >= 0 && value <= 8.64e15;
}

function truncatedString(value: unknown, longest: number): string {
  return typeof value === 'string' ? value.slice(0, longest) : '';
}
