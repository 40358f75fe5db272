import { useMedia } from './media.ts';

/**
 * The media query for a page too small for columns, including a phone in landscape. Panels, palette
 * and inspector are then sheets, one at a time. `app.module.css` uses the same query.
 */
export const narrowQuery = '(width < 900px), (height < 500px) and (pointer: coarse)';

// Caches the `MediaQueryList`, which is slow to create. The key is `matchMedia`, because each test
// has its own window.
const narrowLists = new WeakMap<typeof matchMedia, MediaQueryList>();

/** Whether the page is too small for columns right now. `useNarrow` also follows changes. */
export function isNarrow(): boolean {
  const list = narrowLists.get(matchMedia) ?? matchMedia(narrowQuery);
  narrowLists.set(matchMedia, list);
  return list.matches;
}

/** Whether the page is as small as a phone right now, in portrait or landscape. */
export function isPhone(): boolean {
  return matchMedia('(width < 600px), (height < 500px) and (pointer: coarse)').matches;
}

/** Whether the page is too small for columns. Re-renders when that changes. */
export function useNarrow(): boolean {
  return useMedia(narrowQuery);
}

/** Whether there is more room next to the canvas than below it, as on a phone in landscape. */
export function useLandscape(): boolean {
  return useMedia('(height < 500px) and (width >= 600px)');
}

/** Whether the page is too narrow for the columns of a design, as a phone that is held upright. */
export function useSingleColumn(): boolean {
  return useMedia('(width < 600px)');
}

/** Whether the main pointing device is a finger. */
export function useTouch(): boolean {
  return useMedia('(pointer: coarse)');
}
