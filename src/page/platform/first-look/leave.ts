export const firstLookId = 'first-look';

/**
 * The first look: a static placeholder that covers the page while the app loads. Null once it is
 * removed. `data-design` is the id of the design that it shows.
 */
export function firstLook(): HTMLElement | null {
  return document.getElementById(firstLookId);
}

/**
 * Removes the static placeholder (the first look) when `whole` settles, or at the user's first
 * input.
 * @param whole gets the id of the design in the placeholder, and resolves when the page has loaded
 */
export function leaveFirstLook(whole: (design: string | undefined) => Promise<unknown>): void {
  const look = firstLook();
  if (look === null) return;
  const heard = new AbortController();
  const leave = (): void => {
    look.remove();
    heard.abort();
  };
  for (const type of ['pointerdown', 'keydown', 'wheel', 'dragenter', 'beforeprint'])
    addEventListener(type, leave, { capture: true, passive: true, signal: heard.signal });
  void whole(look.dataset['design']).then(leave, leave);
}
