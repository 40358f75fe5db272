import type { Topology } from '../model/topology.ts';
import { writeDocument } from '../persistence/write-document.ts';

const most = 20;

/**
 * Remembers the recent texts of a file, keyed by the design in them. An undo can then restore the
 * exact old text with its comments, so that git sees no change.
 */
export class EarlierTexts {
  readonly #texts = new Map<string, string>();

  add(topology: Topology, text: string): void {
    const design = writeDocument(topology);
    // The same design with another text means that the user reformatted or commented the file.
    // Forget the older texts, which would revert that.
    if ((this.#texts.get(design) ?? text) !== text) this.#texts.clear();
    this.#texts.delete(design);
    this.#texts.set(design, text);
    const [oldest = ''] = this.#texts.keys();
    if (this.#texts.size > most) this.#texts.delete(oldest);
  }

  /**
   * Returns the remembered text of `topology`, or `rewritten` if there is none or it lacks a
   * comment of `rewritten`.
   */
  textFor(topology: Topology, rewritten: string): string {
    const earlier = this.#texts.get(writeDocument(topology));
    if (earlier === undefined) return rewritten;
    const comments = rewritten.match(/#.*/g) ?? [];
    return comments.every((comment) => earlier.includes(comment)) ? earlier : rewritten;
  }
}
