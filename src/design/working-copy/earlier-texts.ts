import type { Topology } from '../model/topology.ts';
import { writeDocument } from '../persistence/write-document.ts';

const most = 20;

/**
 * The last texts of a file, by their design. An undo can then write the old text again, with the
 * comments of the elements that it brings back, so that git sees no change.
 */
export class EarlierTexts {
  readonly #texts = new Map<string, string>();

  add(topology: Topology, text: string): void {
    const design = writeDocument(topology);
    // Somebody has formatted the file or written comments. Older texts would undo that, too.
    if ((this.#texts.get(design) ?? text) !== text) this.#texts.clear();
    this.#texts.delete(design);
    this.#texts.set(design, text);
    const [oldest = ''] = this.#texts.keys();
    if (this.#texts.size > most) this.#texts.delete(oldest);
  }

  /** The text for a design: the earlier one, unless it lacks a comment of the rewritten one. */
  textFor(topology: Topology, rewritten: string): string {
    const earlier = this.#texts.get(writeDocument(topology));
    if (earlier === undefined) return rewritten;
    const comments = rewritten.match(/#.*/g) ?? [];
    return comments.every((comment) => earlier.includes(comment)) ? earlier : rewritten;
  }
}
