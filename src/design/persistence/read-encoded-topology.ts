import {
  localizedTexts,
  message,
  type Localized,
  type Message,
  type MessageValue,
} from '../model/message.ts';
import { maxDocumentLength } from './decode-text.ts';
import { readDocument, type ReadResult } from './read-document.ts';
import { carriedPrefix, inflateBase64Url } from './carried-word.ts';

/** The prefix of an encoded design in any version of the encoding. */
const anyVersion = /^quorate(\d+):/;

const texts = localizedTexts({
  none: '{file} does not contain a Quorate design. The text should start with “quorate1:”. Make sure that you copy all of it.',
  newer:
    '{file} was created with a newer version of Quorate (format {version}, but this version reads only format 1). Update Quorate, or ask for the topology file.',
  damaged: '{file} is damaged or incomplete. Copy all of it again.',
  tooLarge:
    '{file} is larger than 20 MB when unpacked and was not read. Ask for the topology file.',
});

/**
 * Decodes a design that `encodeTopology` encoded. White space is ignored, because mail and comments
 * break lines. Never throws.
 * @param file source of the text, for the error message
 */
export function readEncodedTopology(text: string, file: MessageValue): ReadResult {
  const failWith = (reason: Localized, data: Message['data'] = {}): ReadResult => ({
    ok: false,
    message: message(reason, { file, ...data }),
    issues: [],
  });
  const word = text.replace(/\s+/g, '');
  const version = anyVersion.exec(word)?.[1];
  if (version === undefined) return failWith(texts.none);
  if (!word.startsWith(carriedPrefix)) return failWith(texts.newer, { version });
  const unpacked = inflateBase64Url(word.slice(carriedPrefix.length), maxDocumentLength);
  if (unpacked === 'damaged') return failWith(texts.damaged);
  if (unpacked === 'too-large') return failWith(texts.tooLarge);
  return readDocument(unpacked.text, file);
}
