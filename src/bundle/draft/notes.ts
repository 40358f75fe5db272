import { message, type Message } from '../../design/model/message.ts';
import type { BundleFile, Note, Remarks } from '../exporter.ts';
import type { SiteHost } from '../../design/site/site.ts';

/** A file that is missing because the design lacks information. */
export interface AbsentFile {
  readonly path: string;
  /** What is missing and what to do, at least one. */
  readonly reasons: readonly Message[];
}

/** Returns a key that is equal for notes with the same text, whatever file they are about. */
export function noteTextKey(note: Note): string {
  return JSON.stringify([note.text.en, note.data]);
}

/** Returns the missing files with their reasons, sorted by path. */
export function absentFiles(
  notes: readonly Note[],
  written: readonly Pick<BundleFile, 'path'>[],
): AbsentFile[] {
  if (!notes.some((note) => note.absent === true)) return [];
  const there = new Set(written.map(({ path }) => path));
  const reasons = new Map<string, Map<string, Message>>();
  for (const note of notes) {
    const { path, text, data } = note;
    if (note.absent !== true || path === undefined || there.has(path)) continue;
    const known = reasons.get(path) ?? new Map<string, Message>();
    reasons.set(path, known.set(noteTextKey(note), message(text, data)));
  }
  return Array.from(reasons, ([path, each]) => ({ path, reasons: [...each.values()] })).toSorted(
    (a, b) => (a.path < b.path ? -1 : 1),
  );
}

/** Creates a note on an incomplete file of a host. */
export function incompleteFileNote(at: SiteHost, path: `/${string}`, said: Message): Note {
  return { ...said, host: at.host.id, path: `${at.folder}${path}` };
}

/** A file of a host that is not written, and why. */
export function absentFileNote(at: SiteHost, path: `/${string}`, said: Message): Note {
  return { ...incompleteFileNote(at, path, said), absent: true };
}

/**
 * Creates notes on files of a host that are missing for the same reasons as `cause`. Empty if
 * `cause` is not missing.
 */
export function dependentFileNotes(
  at: SiteHost,
  cause: `/${string}`,
  paths: readonly `/${string}`[],
  { notes }: Remarks,
): Note[] {
  const path = `${at.folder}${cause}`;
  const reasons = notes.filter((note) => note.absent === true && note.path === path);
  return paths.flatMap((each) => reasons.map((note) => absentFileNote(at, each, note)));
}

/** Text for a host without a valid address, which a file needs. */
export function missingAddressMessage(at: SiteHost, file: string): Message {
  return message(
    {
      en: 'Host “{host}”: {file} is missing, because the host has no valid IP address. Enter its first address.',
    },
    { host: at.host.name, file },
  );
}

/** Text for a host that is missing from a list in another host's file. */
export function omittedHostMessage(at: SiteHost, list: string): Message {
  return message(
    {
      en: 'Host “{host}” is missing from {list}, because it has no valid IP address. Enter its first address.',
    },
    { host: at.host.name, list },
  );
}

/** Text for a second component of the same kind on one host, which gets no files. */
export function duplicateRoleMessage(at: SiteHost, name: string): Message {
  return message(
    {
      en: 'Host “{host}” has several components of the same kind, so no config is generated for “{component}”. Move it to its own host.',
    },
    { host: at.host.name, component: name },
  );
}
