import { describeElement } from './drawn-tree.ts';
import { forgetLook, windowSize, writeLook } from './kept-look.ts';
import { firstLook } from './leave.ts';

/** What the look depends on. */
export interface Shown {
  /** Id of the open design. */
  readonly design: string;
  /** Whether a new page would show the design in this way. */
  readonly lasting: boolean;
}

/** Keeps the look of the page whenever the user leaves it, for the next visit. */
export function keepLook(root: HTMLElement, shown: () => Shown): void {
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState !== 'hidden' || firstLook() !== null) return;
    const { design, lasting } = shown();
    const page = root.firstElementChild;
    if (lasting && page !== null) {
      const styles = Array.from(document.styleSheets).flatMap(rulesOf).join('\n');
      writeLook({ design, size: windowSize(), styles, page: describeElement(page, isPassing) });
    } else forgetLook([design]);
  });
}

/** Panels are closed on a new page. */
const isPassing = (element: Element): boolean => element.hasAttribute('data-passing');

function rulesOf(sheet: CSSStyleSheet): string[] {
  try {
    return Array.from(sheet.cssRules, ({ cssText }) => cssText);
  } catch {
    // The browser refuses the sheet of an extension, and one that could not be loaded.
    return [];
  }
}
