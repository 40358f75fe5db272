import {
  localizedTexts,
  message,
  type Localized,
  type Message,
} from '../../../design/model/message.ts';

const texts = localizedTexts({
  full: 'storage is full: free up disk space, or click the design’s name and permanently delete some designs',
  blocked: 'storage is blocked, e.g. in a private window',
  newer: 'a newer version of Quorate is in use: reload the page to get it',
  silent: 'storage is not responding: close other Quorate tabs and reload the page',
  // Chromium reports this for a damaged database, and if cookies and site data are blocked.
  unreachable:
    'storage is unavailable: check the browser’s cookie and site data settings, and the disk',
  other: '{error}',
});

/** Messages by the name of the IndexedDB error. */
const knownFaults: ReadonlyMap<string, Localized> = new Map([
  ['QuotaExceededError', texts.full],
  ['SecurityError', texts.blocked],
  ['InvalidStateError', texts.blocked],
  ['VersionError', texts.newer],
  ['TimeoutError', texts.silent],
  ['UnknownError', texts.unreachable],
]);

/** Explains why a browser did not store something, as part of a sentence about that browser. */
export function storageErrorMessage(error: unknown): Message {
  const known = knownErrorText(error);
  return known === undefined ? message(texts.other, { error: String(error) }) : message(known);
}

export function isStorageFull(error: unknown): boolean {
  return knownErrorText(error) === texts.full;
}

function knownErrorText(error: unknown): Localized | undefined {
  return knownFaults.get(error instanceof Error || error instanceof DOMException ? error.name : '');
}
