import type { DrawnNode } from './drawn-tree.ts';

/** What the page looked like when it was left. */
export interface KeptLook {
  /** Id of the design that it shows. */
  readonly design: string;
  /** Size of the window in CSS pixels. */
  readonly size: string;
  readonly styles: string;
  readonly page: DrawnNode;
}

const key = 'quorate.look';
/** Maximum length of a stored look. `localStorage` has room for 5 million characters. */
const longest = 1_500_000;

export const windowSize = (): string => `${innerWidth} ${innerHeight}`;

export function readLook(): KeptLook | null {
  try {
    return JSON.parse(localStorage.getItem(key) ?? 'null') as KeptLook | null;
  } catch {
    return null;
  }
}

/** Replaces the kept look. Null only removes it. */
export function writeLook(look: KeptLook | null): void {
  try {
    localStorage.removeItem(key);
    const text = JSON.stringify(look);
    if (look !== null && text.length <= longest) localStorage.setItem(key, text);
  } catch {
    // Without storage, the next visit shows the page a moment later.
  }
}

/** Removes the kept look if it shows one of these designs. */
export function forgetLook(designs: readonly string[]): void {
  const shown = readLook()?.design;
  if (shown !== undefined && designs.includes(shown)) writeLook(null);
}
