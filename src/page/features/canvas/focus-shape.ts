/** Focuses a shape. Returns false if it is not on the canvas. */
export function focusShape(id: string | undefined): boolean {
  if (id === undefined) return false;

  const found = findShapeElement(id);
  // A component that shares the card of its host cannot be focused, so focus the host.
  const shape =
    found?.dataset['card'] === undefined ? found : findShapeElement(found.dataset['card']);
  shape?.focus({ preventScroll: true });
  return shape !== null;
}

function findShapeElement(id: string): HTMLElement | null {
  return document.querySelector(`.react-flow__node[data-id="${CSS.escape(id)}"]`);
}
