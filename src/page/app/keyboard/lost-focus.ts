import { isShown } from '../../ui/is-shown.ts';
import { firstTabStop } from './focus-regions.ts';

/**
 * Restores the keyboard focus after a key press removed the focused element: in the same part of
 * the page, or on the canvas where it was last. Returns a function that stops.
 */
export function watchForLostFocus(): () => void {
  let last: Element | null = null;
  let region: Element | null = null;
  /** The shape that had the focus last. */
  let shape: HTMLElement | undefined;
  // Watches a pressed button, or the element that `restoreFocus` chose, until the focus moves on.
  // An answer or a row in Problems is removed only when the verdict of the edit arrives.
  const removals = new MutationObserver(() => {
    if (last?.isConnected === false) restoreFocus();
  });
  const watchRemovals = (): void =>
    removals.observe(document.body, { childList: true, subtree: true });
  const remember = ({ target }: FocusEvent): void => {
    if (!(target instanceof Element)) return;
    removals.disconnect();
    last = target;
    region = target.closest('[data-region]');
    if (target instanceof HTMLElement && target.matches('.react-flow__node')) shape = target;
  };
  const restoreFocus = (): void => {
    // Also treat the focus as lost if `last` is hidden but still active, as it is until the next
    // frame.
    const { activeElement, body } = document;
    if (last === null || isShown(last) || (activeElement !== body && activeElement !== last))
      return;
    const canvas = document.querySelector('[role=application]')?.closest('[data-region]');
    const onCanvas = shape !== undefined && isShown(shape) ? shape : canvas && firstTabStop(canvas);
    const stop = (region !== canvas && region && firstTabStop(region)) || onCanvas;
    stop?.focus({ preventScroll: stop === shape });
    watchRemovals();
  };
  const afterKey = (): void => {
    restoreFocus();
    // A dialog returns the focus itself.
    if (last?.matches('button') && last.closest('[role=dialog]') === null) watchRemovals();
  };
  // Wait, because other code may restore the focus itself. A menu does so only after its animation.
  const onKeyUp = (): void => {
    const patience = last?.closest('[role=menu]') ? 150 : 0;
    requestAnimationFrame(() => setTimeout(afterKey, patience));
  };
  const listening = new AbortController();
  const { signal } = listening;
  addEventListener('focusin', remember, { signal });
  addEventListener('keyup', onKeyUp, { signal });
  addEventListener('pointerdown', () => removals.disconnect(), { signal, capture: true });
  return () => {
    listening.abort();
    removals.disconnect();
  };
}
