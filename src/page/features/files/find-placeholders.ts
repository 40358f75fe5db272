import { isExampleName } from '../../../design/model/provenance/placeholders.ts';

/** Matches addresses, names and interfaces. A colon is part of a match only in an IPv6 address. */
const words = /[\da-f]{0,4}(?::[\da-f]{0,4}){2,7}|[\w-]+(?:\.[\w-]+)*/gi;

/** Finds placeholder values in a line as whole words, so that 192.0.2.1 is not found in 192.0.2.10. */
export function findPlaceholders(
  line: string,
  placeholders: ReadonlySet<string>,
): { readonly from: number; readonly text: string }[] {
  if (placeholders.size === 0) return [];
  return [...line.matchAll(words)].flatMap(({ 0: text, index: from }) =>
    placeholders.has(text) || isExampleName(text) ? [{ from, text }] : [],
  );
}
