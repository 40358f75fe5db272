/** For each field with a draft, the function that commits the draft before a shortcut. */
export const openDrafts = new Set<() => void>();

/** Commits all drafts, and reports the refused ones in toasts. */
export function commitDrafts(): void {
  for (const commit of openDrafts) commit();
}
