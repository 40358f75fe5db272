import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { folds } from '../../../verdict/diagnostics/diagnostic.ts';
import { groupHeadingKey, type Filter, type ProblemGrouping } from './problem-groups.ts';

/** State of the panel, kept while another tab is open and the panel is unmounted. */
interface PanelMemory extends Filter {
  readonly grouping: ProblemGrouping;
  /** Key of the open problem. */
  readonly open: string | null;
  /** Closed groups, by `groupHeadingKey`. */
  readonly closed: ReadonlySet<string>;
  readonly waivedOpen: boolean;
  set(patch: Partial<Omit<PanelMemory, 'set'>>): void;
}

export const panelMemory = createStore<PanelMemory>()((set) => ({
  severity: 'all',
  category: 'all',
  fixableOnly: false,
  query: '',
  grouping: 'severity',
  open: null,
  closed: new Set(folds.map((id) => groupHeadingKey({ by: 'fold', id }))),
  waivedOpen: false,
  set: (patch) => set(patch),
}));

export function useProblemsPanelState(): PanelMemory {
  return useStore(panelMemory);
}
