import { useSyncExternalStore } from 'react';
import { shownSize, panelWidth } from '../../store/open-panel.ts';
import { useSession } from './workspace.tsx';

function followResize(onChange: () => void): () => void {
  addEventListener('resize', onChange);
  return () => removeEventListener('resize', onChange);
}

/** The width of the open panel in CSS pixels: 0 without one, and null if it covers the canvas. */
export function usePanelWidth(): number | null {
  const size = useSession(shownSize);
  const width = (): number | null => (size === null ? 0 : panelWidth(size, innerWidth));
  return useSyncExternalStore(followResize, width, () => 0);
}
