/**
 * Format of a shortcut: modifiers, then one key, for example `Mod+Shift+Z`.
 * - Modifiers: `Mod` (Command on Apple systems, Control elsewhere), `Ctrl`, `Alt`, `Shift`.
 * - Key: as in `KeyboardEvent.key`, but `Space` for the space character.
 */
const APPLE_ORDER = ['Ctrl', 'Alt', 'Shift', 'Mod'];
const OTHER_ORDER = ['Mod', 'Ctrl', 'Alt', 'Shift'];

const APPLE_SIGNS: Readonly<Record<string, string>> = {
  Mod: '⌘',
  Ctrl: '⌃',
  Alt: '⌥',
  Shift: '⇧',
  Enter: '↩',
  Backspace: '⌫',
  Delete: '⌦',
  Escape: '⎋',
  Tab: '⇥',
};

const OTHER_NAMES: Readonly<Record<string, string>> = { Mod: 'Ctrl', Escape: 'Esc', Delete: 'Del' };

const ANY_SIGNS: Readonly<Record<string, string>> = {
  ArrowUp: '↑',
  ArrowDown: '↓',
  ArrowLeft: '←',
  ArrowRight: '→',
  PageUp: 'PgUp',
  PageDown: 'PgDn',
};

/** Modifiers in the given order, then the key. A single letter becomes a capital. */
function orderedShortcutKeys(shortcut: string, order: readonly string[]): string[] {
  const parts = shortcut.split(/\+(?!$)/);
  const modifiers = order.filter((modifier) => parts.includes(modifier));
  const keys = parts.filter((part) => !order.includes(part));
  return [...modifiers, ...keys.map((key) => (key.length === 1 ? key.toUpperCase() : key))];
}

/** The shortcut for the user's keyboard: `⇧⌘Z` on Apple systems, `Ctrl+Shift+Z` elsewhere. */
export function formatShortcut(shortcut: string, isMac: boolean): string {
  const parts = orderedShortcutKeys(shortcut, isMac ? APPLE_ORDER : OTHER_ORDER);
  const signs = isMac ? { ...ANY_SIGNS, ...APPLE_SIGNS } : { ...ANY_SIGNS, ...OTHER_NAMES };
  return parts.map((part) => signs[part] ?? part).join(isMac ? '' : '+');
}

/** The shortcut in the syntax of `aria-keyshortcuts`, e.g. `Control+Shift+Z`. */
export function ariaShortcut(shortcut: string, isMac: boolean): string {
  return orderedShortcutKeys(shortcut, OTHER_ORDER)
    .map((part) => {
      if (part === 'Mod') return isMac ? 'Meta' : 'Control';
      if (part === '+') return 'Plus';
      return part === 'Ctrl' ? 'Control' : part;
    })
    .join('+');
}

/** Whether the keyboard has a Command key. */
export function isApplePlatform(): boolean {
  return typeof navigator !== 'undefined' && /Mac|iPhone|iPad/.test(navigator.userAgent);
}
