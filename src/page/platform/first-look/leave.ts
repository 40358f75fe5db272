export const firstLookId = 'first-look';

/** The prerendered start page, while it covers the app. */
export function prerenderedOverlay(): HTMLElement | null {
  return document.getElementById(firstLookId);
}

/** Removes the prerendered start page once `whenLoaded` resolves, or at the user's first input. */
export function removePrerenderedOverlay(whenLoaded: () => Promise<unknown>): void {
  const look = prerenderedOverlay();
  if (look === null) return;
  const heard = new AbortController();
  const removeOverlay = (): void => {
    look.remove();
    heard.abort();
  };
  for (const type of ['pointerdown', 'keydown', 'wheel', 'dragenter', 'beforeprint'])
    addEventListener(type, removeOverlay, { capture: true, passive: true, signal: heard.signal });
  void whenLoaded().then(removeOverlay, removeOverlay);
}
