import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

/** State of the panel, kept while another tab is open and the panel is unmounted. */
interface PanelMemory {
  /** The chosen file, even if it is not in the current bundle. */
  readonly path: string | null;
  /** CSS pixels. */
  readonly treeWidth: number;
  /** Height in CSS pixels, if the files are listed above the content. */
  readonly treeHeight: number;
  /**
   * Folders that the user opened or closed, relative to their default state. Null until there are
   * any.
   */
  readonly toggled: ReadonlySet<string> | null;
  set(patch: Partial<Pick<PanelMemory, 'path' | 'treeWidth' | 'treeHeight' | 'toggled'>>): void;
}

const memory = createStore<PanelMemory>()((set) => ({
  path: null,
  treeWidth: 272,
  treeHeight: 150,
  toggled: null,
  set: (patch) => set(patch),
}));

export function useConfigsMemory(): PanelMemory {
  return useStore(memory);
}
