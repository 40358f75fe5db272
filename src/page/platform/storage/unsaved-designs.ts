import type { StoredDesign } from './stored-design.ts';

/** A design with unsaved edits, stored by a page that was closing. */
export interface UnsavedDesign {
  /** Key of this record. Also the id of the copy, if another tab changed the design too. */
  readonly key: string;
  readonly design: StoredDesign;
  /**
   * Texts that the closed page had read or written, and so may overwrite. Any other stored text
   * comes from another tab.
   */
  readonly over: readonly string[];
}

/**
 * Prefix for unsaved designs in `localStorage`. A closing page can still write there, but gets no
 * more answers from IndexedDB.
 */
const prefix = 'quorate.left.';

/** Returns false if `localStorage` is forbidden or full. */
export function stashUnsavedDesign(design: UnsavedDesign): boolean {
  return storeRecord(prefix + design.key, design);
}

/** Whether {@link stashUnsavedDesign} would work for this record. */
export function canStashUnsavedDesign(design: Omit<UnsavedDesign, 'key'>): boolean {
  // The trial key lacks `prefix`, so that other tabs do not try to recover it.
  const key = 'quorate.trial';
  const isStored = storeRecord(key, design);
  if (isStored) localStorage.removeItem(key);
  return isStored;
}

function storeRecord(key: string, { design, over }: Omit<UnsavedDesign, 'key'>): boolean {
  try {
    localStorage.setItem(key, JSON.stringify({ ...design, over }));
    return true;
  } catch {
    return false;
  }
}

export function removeUnsavedDesign(key: string): void {
  try {
    localStorage.removeItem(prefix + key);
  } catch {
    // Without `localStorage`, there is nothing to remove.
  }
}

/** All records, oldest first. Unreadable ones are skipped. */
export function unsavedDesigns(): UnsavedDesign[] {
  try {
    return Object.keys(localStorage)
      .filter((key) => key.startsWith(prefix))
      .flatMap((key) => parseUnsavedDesign(key.slice(prefix.length), localStorage.getItem(key)))
      .toSorted((a, b) => a.design.savedAt - b.design.savedAt);
  } catch {
    return [];
  }
}

/**
 * Watches for unsaved designs of other pages.
 * @param onWritten called with the id of a design once it is saved, because the page that saved it
 *   may be closed by then
 */
export function watchUnsavedDesigns(onLeft: () => void, onWritten: (id: string) => void): void {
  addEventListener('storage', ({ key, oldValue, newValue }) => {
    if (key?.startsWith(prefix) !== true) return;
    if (newValue !== null) onLeft();
    else for (const { design } of parseUnsavedDesign(key, oldValue)) onWritten(design.id);
  });
}

/**
 * Decides what to save for an unsaved design: nothing if the same text is stored, and a copy if
 * another tab changed the design. Never overwrites changes of another tab.
 */
export function recoverDesign(
  { key, design, over }: UnsavedDesign,
  kept: StoredDesign | undefined,
): StoredDesign | undefined {
  if (kept === undefined) return design;
  if (kept.text === design.text) return undefined;
  if (over.includes(kept.text)) return { ...design, trashedAt: kept.trashedAt };
  return { ...design, id: key };
}

function parseUnsavedDesign(key: string, text: string | null): UnsavedDesign[] {
  try {
    const { over, ...design } = JSON.parse(text ?? '') as StoredDesign & { over?: string[] };
    const isWhole = typeof design.id === 'string' && typeof design.text === 'string';
    return isWhole ? [{ key, design, over: over ?? [] }] : [];
  } catch {
    return [];
  }
}
