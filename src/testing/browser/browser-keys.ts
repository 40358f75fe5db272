/**
 * The platforms on which a keyboard shortcut applies. `pc` is Windows and Linux, which use Ctrl
 * instead of Cmd.
 */
export type KeyPlatform = 'pc' | 'apple' | 'both';

/**
 * Shortcuts that Chrome, Edge, Firefox and Safari use themselves, with platform and purpose. From
 * Chromium's `accelerator_table.cc` and `global_keyboard_shortcuts_mac.mm`, Firefox'
 * `browser-sets.inc.xhtml` with its `browserSets.ftl`, and the lists of keys that Microsoft and
 * Apple publish for Edge and Safari.
 */
export const browserKeys: readonly (readonly [string, KeyPlatform, string])[] = [
  ['Mod+N', 'both', 'new window'],
  ['Mod+T', 'both', 'new tab'],
  ['Mod+W', 'both', 'close the tab'],
  ['Mod+R', 'both', 'load again'],
  ['Mod+L', 'both', 'address bar'],
  ['Mod+F', 'both', 'find in the page'],
  ['Mod+G', 'both', 'find again'],
  ['Mod+E', 'both', 'search; on a Mac, find the selection'],
  ['Mod+K', 'both', 'search'],
  ['Mod+P', 'both', 'print'],
  ['Mod+S', 'both', 'save the page'],
  ['Mod+O', 'both', 'open a file'],
  ['Mod+D', 'both', 'bookmark'],
  ['Mod+B', 'both', 'bookmarks (Firefox)'],
  ['Mod+H', 'both', 'history; on a Mac, hide'],
  ['Mod+J', 'both', 'downloads'],
  ['Mod+U', 'both', 'source of the page'],
  ['Mod+I', 'both', 'about the page (Firefox)'],
  ['Mod+M', 'both', 'mute (Firefox); on a Mac, minimise'],
  ['Mod+Q', 'both', 'quit'],
  ['Mod+Y', 'apple', 'history'],
  ['Mod+,', 'apple', 'settings'],
  ['Mod+.', 'apple', 'stop'],
  ['Mod+[', 'both', 'back'],
  ['Mod+]', 'both', 'forward'],
  ['Mod+ArrowLeft', 'apple', 'back'],
  ['Mod+ArrowRight', 'apple', 'forward'],
  ['Mod+0', 'both', 'page at its own size'],
  ['Mod++', 'both', 'page larger'],
  ['Mod+=', 'both', 'page larger'],
  ['Mod+-', 'both', 'page smaller'],
  ...Array.from({ length: 9 }, (_none, at) => [`Mod+${at + 1}`, 'both', 'a tab'] as const),
  ['Mod+Tab', 'both', 'next tab or program'],
  ['Mod+Shift+Tab', 'both', 'tab or program before'],
  ['Mod+PageUp', 'pc', 'tab before'],
  ['Mod+PageDown', 'pc', 'next tab'],
  ['Mod+F4', 'pc', 'close the tab'],

  ['Mod+Shift+A', 'both', 'search tabs'],
  ['Mod+Shift+B', 'both', 'bookmarks bar'],
  ['Mod+Shift+C', 'both', 'inspect an element'],
  ['Mod+Shift+D', 'both', 'bookmark all tabs; in Safari, reading list'],
  ['Mod+Shift+E', 'both', 'network monitor and add-ons (Firefox), search beside the page (Edge)'],
  ['Mod+Shift+F', 'both', 'add-ons and full screen (Firefox), simplified or traditional Chinese'],
  ['Mod+Shift+G', 'both', 'find the one before'],
  ['Mod+Shift+H', 'both', 'history (Firefox), home page (Safari)'],
  ['Mod+Shift+I', 'both', 'developer tools'],
  ['Mod+Shift+J', 'both', 'console'],
  ['Mod+Shift+K', 'both', 'console (Firefox), duplicate the tab (Edge)'],
  ['Mod+Shift+L', 'both', 'paste and search (Edge), sidebar (Safari)'],
  ['Mod+Shift+M', 'both', 'profile, size of a phone (Firefox)'],
  ['Mod+Shift+N', 'both', 'private window'],
  ['Mod+Shift+O', 'both', 'all bookmarks'],
  ['Mod+Shift+P', 'both', 'private window (Firefox), print by the system'],
  ['Mod+Shift+R', 'both', 'load again without the cache'],
  ['Mod+Shift+S', 'both', 'picture of the page (Firefox, Edge)'],
  ['Mod+Shift+T', 'both', 'open a closed tab again'],
  ['Mod+Shift+U', 'both', 'read aloud (Edge), a character by its number (Linux)'],
  ['Mod+Shift+V', 'both', 'paste as plain text'],
  ['Mod+Shift+W', 'both', 'close the window'],
  ['Mod+Shift+X', 'both', 'direction of text (Firefox)'],
  ['Mod+Shift+Y', 'both', 'downloads (Firefox on Linux), collections (Edge)'],
  ['Mod+Shift+Delete', 'both', 'clear the history'],

  ['Alt+ArrowLeft', 'pc', 'back'],
  ['Alt+ArrowRight', 'pc', 'forward'],
  ['Alt+Home', 'pc', 'home page'],
  ['Alt+F4', 'pc', 'close the window'],

  ['/', 'both', 'find as you type (Firefox)'],
  ["'", 'both', 'find a link as you type (Firefox)'],
  ['F1', 'both', 'help'],
  ['F3', 'both', 'find again'],
  ['F5', 'both', 'load again'],
  ['F6', 'both', 'next part of the window'],
  ['Shift+F6', 'both', 'part of the window before'],
  ['F7', 'both', 'caret browsing'],
  ['F9', 'both', 'reader view'],
  ['F10', 'both', 'menu bar'],
  ['F11', 'both', 'full screen'],
  ['F12', 'both', 'developer tools'],
  ['Shift+Escape', 'both', 'task manager'],
];

/**
 * Whether a shortcut types a character or opens a menu. On a Mac, Alt with a key types a character,
 * and so does AltGr (Ctrl+Alt) on a PC. Elsewhere, Alt with a letter opens a menu, or switches the
 * tab on Linux.
 */
export function isAltCharacter(shortcut: string): boolean {
  return /(^|\+)Alt\+(Shift\+)?.$/.test(shortcut);
}
