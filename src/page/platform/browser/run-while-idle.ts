/** Milliseconds without input after which the user is neither typing nor about to drag. */
export const idlePause = 1000;

const inputEvents = [
  'pointerdown',
  'pointermove',
  'pointerup',
  'pointercancel',
  'dragover',
  'wheel',
  'keydown',
  'input',
];

/**
 * Runs the steps in order, and ends at the first failure. Each waits for a pause of the user,
 * because `requestIdleCallback` alone also fires between two frames of a drag.
 *
 * @param isReady whether the page has finished its own work
 */
export async function runWhileIdle(
  steps: readonly (() => Promise<unknown>)[],
  isReady: () => boolean,
): Promise<void> {
  let lastInput = performance.now();
  let isPressed = false;
  const onInput = (event: Event): void => {
    lastInput = performance.now();
    if ('buttons' in event) isPressed = event.buttons !== 0;
  };
  const isIdle = (): boolean =>
    !isPressed && performance.now() - lastInput >= idlePause && isReady();
  const listening = { capture: true, passive: true };
  for (const type of inputEvents) addEventListener(type, onInput, listening);
  try {
    for (const step of steps) {
      do {
        // Safari has no idle callback. The timer lets waiting input arrive first.
        await new Promise((resolve) => setTimeout(resolve, isIdle() ? 0 : idlePause / 4));
        if (typeof requestIdleCallback === 'function')
          await new Promise((resolve) => requestIdleCallback(resolve));
      } while (!isIdle());
      await step();
    }
  } finally {
    for (const type of inputEvents) removeEventListener(type, onInput, listening);
  }
}
