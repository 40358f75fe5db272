/** Props for a button that works on the draft of a field, so that pressing it does not commit. */
export const KEEPS_DRAFT = { 'data-keeps-draft': '' } as const;

const controls = 'button, summary, label, a, [type=checkbox], [type=radio]';

interface LeftField {
  /** Returns false if the draft is refused. */
  readonly commit: () => boolean;
  /** Quotes the refused draft in a toast. */
  readonly report: () => void;
  readonly savesToFile: () => boolean;
}

/**
 * Commits the draft of `input` at a press elsewhere and when the page is left. Waiting for `blur`
 * would be too late, because the canvas and the menus act first. Returns a function that stops.
 */
export function listenForLeaving(input: Element, field: LeftField): () => void {
  const onPress = (event: MouseEvent): void => {
    const { target } = event;
    if (!(target instanceof Element) || target === input) return;
    if (target.closest('[data-keeps-draft]')) return;
    const control = target.closest(controls);
    if (event.type === 'pointerdown') {
      const { pointerType, pointerId } = event as PointerEvent;
      // A finger outside the canvas may only scroll. If it taps, its `click` commits.
      if (pointerType === 'touch' && !target.closest('[role=application]')) return;
      // The commit can move the pressed control. The capture still gives the click to the control.
      if (event.isTrusted) control?.setPointerCapture(pointerId);
    }
    if (!field.commit() && control !== null) field.report();
  };
  // Makes the browser ask. A closing page can save to the browser's storage, but not to a file.
  const onUnload = (event: BeforeUnloadEvent): void => {
    if (!field.commit() || field.savesToFile()) event.preventDefault();
  };
  const stop = new AbortController();
  const options = { capture: true, signal: stop.signal };
  addEventListener('pointerdown', onPress, options);
  addEventListener('click', onPress, options);
  addEventListener('beforeunload', onUnload, options);
  addEventListener('visibilitychange', field.commit, options);
  return () => stop.abort();
}
