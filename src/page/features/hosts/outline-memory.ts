import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

/** State of the outline, kept while another tab is open and the panel is unmounted. */
interface OutlineMemory {
  readonly closed: ReadonlySet<string>;
  /** Id of the row that had the focus. */
  readonly at: string | undefined;
  set(patch: Partial<Omit<OutlineMemory, 'set'>>): void;
}

export const outlineMemory = createStore<OutlineMemory>()((set) => ({
  closed: new Set(),
  at: undefined,
  set: (patch) => set(patch),
}));

export function useOutlineMemory(): OutlineMemory {
  return useStore(outlineMemory);
}
