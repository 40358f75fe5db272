import { useLayoutEffect, useRef, type RefObject } from 'react';

/** Moves the focus into a sheet when it opens, and back when it closes. */
export function useSheetFocus(open: boolean): RefObject<HTMLDivElement | null> {
  const sheet = useRef<HTMLDivElement>(null);
  const opener = useRef<Element | null>(null);
  useLayoutEffect(() => {
    const { activeElement } = document;
    const inside = sheet.current?.contains(activeElement) === true;
    if (open && !inside) {
      opener.current = activeElement;
      sheet.current?.focus({ preventScroll: true });
    } else if (!open && opener.current !== null) {
      // The focused element may already be removed from the page.
      const lost = inside || activeElement === document.body;
      if (lost && opener.current instanceof HTMLElement) opener.current.focus();
      opener.current = null;
    }
  }, [open]);
  return sheet;
}
