import type { Page } from '@playwright/test';

/** A part of the page that scrolls, and a point in it that nothing else covers. */
interface Scroller {
  readonly at: number;
  readonly name: string;
  readonly x: number;
  readonly y: number;
}

/**
 * Lists the controls and texts that a user cannot bring into view: they are cut off where nothing
 * scrolls, or something else covers them. Shapes on the canvas are left out, because the canvas can
 * be moved.
 */
export async function unreachableElements(
  page: Page,
  by: 'mouse' | 'touch',
): Promise<readonly string[]> {
  const { hidden, scrollers } = await page.evaluate(findHidden);
  const stuck: string[] = [];
  for (const { at, name, x, y } of scrollers) {
    await scroll(page, by, x, y);
    const moved = await page.evaluate(async (place) => {
      const scroller = document.querySelector(`[data-scroller="${place}"]`);
      // The browser scrolls in its next frames.
      for (let frame = 0; frame < 60 && scroller?.scrollTop === 0; frame += 1) {
        await new Promise(requestAnimationFrame);
      }
      const top = scroller?.scrollTop;
      scroller?.scrollTo({ top: 0, behavior: 'instant' });
      return top !== 0;
    }, at);
    if (!moved) stuck.push(`does not scroll by ${by}: ${name}`);
  }
  return [...hidden, ...stuck];
}

/** Scrolls down a little at a point, with the wheel or a finger. */
async function scroll(page: Page, by: 'mouse' | 'touch', x: number, y: number): Promise<void> {
  if (by === 'mouse') {
    await page.mouse.move(x, y);
    await page.mouse.wheel(0, 100);
    return;
  }
  const session = await page.context().newCDPSession(page);
  const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', at?: number): Promise<unknown> =>
    session.send('Input.dispatchTouchEvent', {
      type,
      touchPoints: at === undefined ? [] : [{ x, y: at }],
    });
  await touch('touchStart', y);
  for (const way of [30, 60, 90, 120]) await touch('touchMove', y - way);
  await touch('touchEnd');
  await session.detach();
}

/** Runs in the page. Scrolls only what a user can scroll. */
function findHidden(): { hidden: string[]; scrollers: Scroller[] } {
  const controls =
    'a[href], button, input, select, textarea, summary, [tabindex="0"], [contenteditable="true"], ' +
    '[role=option], [role=tab], [role=radio], [role=checkbox], [role=treeitem]';
  const hasText = (element: Element): boolean =>
    [...element.childNodes].some(
      (node) => node.nodeType === Node.TEXT_NODE && node.textContent?.trim() !== '',
    );
  /** Behind a dialog, on the canvas, in an editor, or a phrase that is only shown if it fits. */
  const leftOut = '[inert], [aria-hidden=true], .react-flow, svg, .cm-editor, [data-if-room]';
  /** Texts for screen readers are in a box of one pixel. */
  const isTiny = (element: Element | null): boolean => {
    const { width = 2, height = 2 } = element?.getBoundingClientRect() ?? {};
    return width <= 1 || height <= 1;
  };
  const isShown = (element: Element): boolean =>
    !isTiny(element) &&
    !isTiny(element.parentElement) &&
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
    element.closest(leftOut) === null;
  const nameOf = (element: Element): string => {
    const text = element.getAttribute('aria-label') ?? element.textContent ?? '';
    const { x, y, width, height } = element.getBoundingClientRect();
    const box = [x, y, width, height].map(Math.round).join(' ');
    return `${element.tagName.toLowerCase()} “${text.trim().slice(0, 60)}” (${box})`;
  };
  const scrolls = (element: Element, axis: 'X' | 'Y'): boolean => {
    const overflow = getComputedStyle(element)[`overflow${axis}`];
    const [content, room] =
      axis === 'Y'
        ? [element.scrollHeight, element.clientHeight]
        : [element.scrollWidth, element.clientWidth];
    return /auto|scroll/.test(overflow) && content > room + 1;
  };
  const middle = (element: Element): [x: number, y: number] => {
    // Of a text on several lines, the first one.
    const [line = element.getBoundingClientRect()] = element.getClientRects();
    const { x, y, width, height } = line;
    return [x + width / 2, y + height / 2];
  };
  const bringIntoView = (element: Element): void => {
    for (let outer = element.parentElement; outer !== null; outer = outer.parentElement) {
      const [x, y] = middle(element);
      const [outerX, outerY] = middle(outer);
      const left = scrolls(outer, 'X') ? x - outerX : 0;
      const top = scrolls(outer, 'Y') ? y - outerY : 0;
      if (left !== 0 || top !== 0) outer.scrollBy({ left, top, behavior: 'instant' });
    }
  };
  const isHitAt = (element: Element, x: number, y: number): boolean => {
    const hit = document.elementFromPoint(x, y);
    if (hit === null) return false;
    if (element.contains(hit)) return true;
    // A click on a label, or on the look of a control, counts for the control.
    const label = hit.closest('label');
    if (label !== null && (label.contains(element) || label.control === element)) return true;
    // The texts of toasts let clicks through.
    return getComputedStyle(element).pointerEvents === 'none';
  };
  const isHit = (element: Element): boolean => {
    const [x, y] = middle(element);
    if (element.matches(controls)) return isHitAt(element, x, y);
    // On touch screens, a control also reacts to touches next to its box. It hides nothing there.
    const box = document.elementFromPoint(x, y)?.getBoundingClientRect();
    const isBeside = box && (x < box.left || x > box.right || y < box.top || y > box.bottom);
    return isBeside === true || isHitAt(element, x, y);
  };

  const all = [...document.body.querySelectorAll('*')];
  const hidden = all.flatMap((element) => {
    if (!(element.matches(controls) || hasText(element)) || !isShown(element)) return [];
    bringIntoView(element);
    return !element.isConnected || isHit(element) ? [] : [`out of reach: ${nameOf(element)}`];
  });

  for (const element of all) element.removeAttribute('data-scroller');
  const scrollers = all.flatMap((element, at): Scroller[] => {
    if (!isShown(element) || !scrolls(element, 'Y')) return [];
    element.scrollTo({ top: 0, behavior: 'instant' });
    const { x, y, width, height } = element.getBoundingClientRect();
    const parts = [0.5, 0.1, 0.3, 0.7, 0.9];
    const points = parts.flatMap((down) =>
      parts.map((right) => ({ x: x + width * right, y: y + height * down })),
    );
    const free = points.find((point) => {
      let hit = document.elementFromPoint(point.x, point.y);
      while (hit !== null && !scrolls(hit, 'Y')) hit = hit.parentElement;
      return hit === element;
    });
    if (free === undefined) return [];
    element.setAttribute('data-scroller', String(at));
    return [{ at, name: nameOf(element), ...free }];
  });
  return { hidden, scrollers };
}
