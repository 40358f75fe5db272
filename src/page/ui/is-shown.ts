/** Whether an element has a box on the page. Safari has `checkVisibility` only since 17.4. */
export function isShown(element: Element): boolean {
  return element.getClientRects().length > 0;
}
