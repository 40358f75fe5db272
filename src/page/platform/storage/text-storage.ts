import type { TextStorage } from '../../store/preferences-store.ts';

/** Stores one text in the browser. Errors are ignored, because losing the text does no harm. */
function textStorage(area: () => Storage, key: string): TextStorage {
  return {
    read() {
      try {
        return area().getItem(key);
      } catch {
        return null;
      }
    },
    write(text) {
      try {
        area().setItem(key, text);
      } catch {
        // Private mode or a full disk: the value is kept only by this page.
      }
    },
  };
}

/** Preferences of the user, shared by all tabs. */
export const preferenceStorage = textStorage(() => localStorage, 'quorate.preferences');

/** Id of the design that is open in this tab. Survives a reload, not shared with other tabs. */
export const tabDesignStorage = textStorage(() => sessionStorage, 'quorate.design');

/** Where the user last looked on the canvas, and in which design. */
export const viewStorage = textStorage(() => localStorage, 'quorate.view');

/** The hosts that Quorate placed automatically, one per line. See `chosen-places.ts`. */
export const placeStorage = textStorage(() => localStorage, 'quorate.places');
