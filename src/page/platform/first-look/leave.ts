export const firstLookId = 'first-look';

/** The first look, while it covers the page. `data-design` is the id of the design that it shows. */
export function firstLook(): HTMLElement | null {
  return document.getElementById(firstLookId);
}

/**
 * Removes the first look once the page is whole, or as soon as the user does something.
 * @param whole gets the id of the design that the first look shows, if there is one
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
