/**
 * Sets `--keyboard` to the height in CSS pixels that the on-screen keyboard covers. Safari draws
 * the keyboard over the page instead of resizing the page.
 */
export function trackOnScreenKeyboard(): void {
  const viewport = globalThis.visualViewport;
  viewport?.addEventListener('resize', () => {
    const covered = Math.max(0, Math.round(innerHeight - viewport.height * viewport.scale));
    document.documentElement.style.setProperty('--keyboard', `${covered}px`);
    if (covered === 0) return;
    // Undo Safari's scrolling of the whole page to the focused field. Scrolling the field's
    // container is enough.
    scrollTo(0, 0);
    const { activeElement } = document;
    const onCanvas = activeElement?.closest('[role=application]') !== null;
    if (!onCanvas) activeElement?.scrollIntoView({ block: 'nearest' });
  });
}
