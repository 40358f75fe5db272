import { message, type Localized, type Message } from '../../../design/model/message.ts';

const gone: Localized = {
  en: 'the file was moved or deleted. Choose another with Menu › Save to file.',
};
const locked: Localized = {
  en: 'the file is read-only or in use by another program. Quorate will retry after your next edit.',
};
const full: Localized = {
  en: 'the disk is full. Free up some space. Quorate will retry after your next edit.',
};
const overtaken: Localized = { en: 'the file has just changed. Try again.' };
const closed: Localized = { en: 'quorate open is not responding. Run it again.' };

/** Messages by the name of the error in the File System standard. */
const knownFaults: ReadonlyMap<string, Localized> = new Map([
  ['NotFoundError', gone],
  ['NotAllowedError', locked],
  ['NoModificationAllowedError', locked],
  ['InvalidStateError', locked],
  ['NotReadableError', locked],
  ['InvalidModificationError', overtaken],
  ['NetworkError', closed],
  ['QuotaExceededError', full],
]);

/** Explains why a file was not written, and what to do. The text completes a sentence. */
export function diskErrorMessage(error: unknown): Message {
  const known = error instanceof DOMException ? knownFaults.get(error.name) : undefined;
  return known === undefined
    ? message({ en: '{error}' }, { error: String(error) })
    : message(known);
}
