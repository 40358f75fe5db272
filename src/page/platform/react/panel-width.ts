import { useSyncExternalStore } from 'react';
import { createStore, useStore } from 'zustand';
import { shownSize, panelWidth } from '../../store/open-panel.ts';
import { useSession } from './workspace.tsx';

/** The width that the canvas asks a wide panel to leave. */
export const neededCanvasWidth = createStore<number>(() => 0);

function followResize(onChange: () => void): () => void {
  addEventListener('resize', onChange);
  return () => removeEventListener('resize', onChange);
}

/** The width of the open panel in CSS pixels: 0 without one, and null if it covers the canvas. */
export function usePanelWidth(): number | null {
  const size = useSession(shownSize);
  // The columns of the hosts need their room, and they have the names that the canvas leaves out.
  const givesWay = useSession((state) => shownSize(state) === 'wide' && state.panel !== 'hosts');
  const needed = useStore(neededCanvasWidth, (wanted) => (givesWay ? wanted : 0));
  const width = (): number | null => (size === null ? 0 : panelWidth(size, innerWidth, needed));
  return useSyncExternalStore(followResize, width, () => 0);
}
