import { parseStoredDesign } from './own-text.ts';
import { writeDocument } from './write-document.ts';

/**
 * Converts a text that Quorate wrote to the format of `writeDocument`, so that equal designs have
 * equal texts. A text that cannot be read is returned unchanged.
 */
export function canonicalDesignText(text: string): string {
  const topology = parseStoredDesign(text);
  return topology === undefined ? text : writeDocument(topology);
}

/**
 * Whether two texts written by Quorate contain the same design, even if they are formatted
 * differently.
 */
export function holdSameDesign(one: string, other: string): boolean {
  return one === other || canonicalDesignText(one) === canonicalDesignText(other);
}
