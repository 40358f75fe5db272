/**
 * Whether a key belongs to an input method. Safari ends the composition before its last key, which
 * then has only the code 229.
 */
export const isComposing = (event: KeyboardEvent): boolean =>
  event.isComposing || event.keyCode === 229;

/**
 * The key of a shortcut, in lower case. With Ctrl or Cmd, a letter of another script counts as the
 * Latin letter in its position, so that Ctrl+я is Ctrl+Z.
 */
export function shortcutKeyOf(
  press: Pick<KeyboardEvent, 'key' | 'code' | 'ctrlKey' | 'metaKey'>,
): string {
  const { key, code, ctrlKey, metaKey } = press;
  const isOtherScript = /^(?!\p{sc=Latin})[\p{L}\p{M}]$/u.test(key) && code.startsWith('Key');
  return ((ctrlKey || metaKey) && isOtherScript ? code.slice(-1) : key).toLowerCase();
}
