import { shownTitle } from '../export/shown-title.ts';
import { topologyIndex, useDocument, useLanguage } from './workspace.tsx';

/** The `shownTitle` of the open design. It shares the index with the canvas. */
export function useDesignTitle(): string {
  const language = useLanguage();
  return useDocument(({ topology }) => shownTitle(topology, language, topologyIndex));
}
