import { base64nopad, base64urlnopad } from '@scure/base';
import { strFromU8, Unzlib } from 'fflate';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { inflateUpTo } from '../../design/persistence/inflate-up-to.ts';
import { flowchartLimits } from '../flowchart.ts';

const texts = localizedTexts({
  unreadable: 'This Mermaid Live link is incomplete. Copy the whole link again.',
  tooLarge: 'The diagram in this link is too large. The limit is {limit} characters.',
});

export type MermaidLink =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly message: Message };

const longestLink = 1_000_000;

/**
 * Returns the Mermaid text in a link to Mermaid Live or mermaid.ink (`…#pako:…`, `…/img/base64:…`).
 * The link contains the text, so no server is contacted. Undefined if the text is not such a link.
 */
export function readMermaidLink(text: string): MermaidLink | undefined {
  const link = text.length > longestLink ? '' : text.trim();
  const [, kind, data = ''] =
    /^https?:\/\/(?:www\.)?mermaid\.(?:live|ink)\/\S{0,99}?(?:[#/](?:(pako|base64):)?)([\w+/=~-]{8,})(?:\?\S*)?$/.exec(
      link,
    ) ?? [];
  if (data === '') {
    return /^https?:\/\/(?:www\.)?mermaid\.(?:live|ink)\//.test(link) && !/\s/.test(link)
      ? { ok: false, message: message(texts.unreadable) }
      : undefined;
  }
  const { characters: limit } = flowchartLimits;
  try {
    const bytes = decodeBase64(data);
    const plain = kind === 'pako' ? inflateUpTo(bytes, limit * 4, Unzlib) : bytes;
    if (plain === 'too-large') return { ok: false, message: message(texts.tooLarge, { limit }) };
    const code = plain === 'damaged' ? undefined : diagramCodeInPayload(strFromU8(plain));
    if (code !== undefined) return { ok: true, text: code };
  } catch {
    // The error is returned below.
  }
  return { ok: false, message: message(texts.unreadable) };
}

/** Decodes base64, including the variant for URLs. Throws for other text. */
function decodeBase64(data: string): Uint8Array {
  const plain = data.replace(/(?<!=)=+$/, '');
  return /[-_]/.test(plain) ? base64urlnopad.decode(plain) : base64nopad.decode(plain);
}

/** Returns the diagram: the key `code` of the editor's state, or in older links the whole text. */
function diagramCodeInPayload(text: string): string | undefined {
  if (!/^\s*\{/.test(text)) return text.trim() === '' ? undefined : text;
  const state: unknown = JSON.parse(text);
  const code: unknown =
    typeof state === 'object' && state !== null && Object.hasOwn(state, 'code')
      ? (state as { code: unknown }).code
      : undefined;
  return typeof code === 'string' && code.trim() !== '' ? code : undefined;
}
