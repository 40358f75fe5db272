import { viewStorage } from '../../platform/storage/text-storage.ts';
import type { CanvasViewport } from './view-fit.ts';

const windowSize = (): string => `${innerWidth} ${innerHeight}`;

/** The view in which the user left a design, if the window still has the same size. */
export function loadSavedViewport(design: string): CanvasViewport | undefined {
  try {
    const [of, size, ...numbers] = JSON.parse(viewStorage.read() ?? '[]') as unknown[];
    const [x, y, zoom] = numbers.map(Number);
    const fits = of === design && size === windowSize() && numbers.every(Number.isFinite);
    return fits && x !== undefined && y !== undefined && zoom ? { x, y, zoom } : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Saves the viewport whenever the page is hidden. Returns a function that removes the listener.
 * @param current the design and the view to open it with, or null to show all of it
 */
export function saveViewportOnHide(
  current: () => { readonly design: string; readonly view: CanvasViewport } | null,
): () => void {
  const saveIfHidden = (): void => {
    if (document.visibilityState !== 'hidden') return;
    const now = current();
    const { x, y, zoom } = now?.view ?? {};
    viewStorage.write(JSON.stringify(now === null ? [] : [now.design, windowSize(), x, y, zoom]));
  };
  document.addEventListener('visibilitychange', saveIfHidden);
  return () => document.removeEventListener('visibilitychange', saveIfHidden);
}
