import { useRef } from 'react';

/** Milliseconds after which the next letter starts a new word. */
const PAUSE = 600;

type KeyPress = Pick<
  KeyboardEvent,
  'key' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey' | 'timeStamp'
>;

/** Whether a key is a letter for searching, and not a command. */
export function isTypeaheadKey(event: Omit<KeyPress, 'shiftKey' | 'timeStamp'>): boolean {
  return (
    event.key.length === 1 && event.key !== ' ' && !event.ctrlKey && !event.metaKey && !event.altKey
  );
}

/**
 * Index of the next label that starts with `typed`, searching from `from` and wrapping around. A
 * single or repeated letter moves to the next match. Several letters can match the current label.
 */
export function findByPrefix(labels: readonly string[], typed: string, from: number): number {
  const letters = [...typed.toLocaleLowerCase()];
  const repeated = letters.every((letter) => letter === letters[0]);
  const prefix = repeated ? (letters[0] ?? '') : letters.join('');
  const start = repeated ? from + 1 : Math.max(from, 0);
  for (let step = 0; step < labels.length; step += 1) {
    const at = (start + step) % labels.length;
    if (labels[at]?.toLocaleLowerCase().startsWith(prefix)) return at;
  }
  return -1;
}

interface Typed {
  readonly word: string;
  /** `timeStamp` of the last key event. */
  readonly time: number;
}

/**
 * Adds a key to the typed word, or starts a new word. Undefined if the key does neither. With
 * `lettersFirst`, only a lower-case letter starts a word, so that digits, signs and capitals can be
 * shortcuts.
 */
export function extendTypedWord(
  typed: Typed,
  event: KeyPress,
  lettersFirst: boolean,
): string | undefined {
  const continues = event.timeStamp - typed.time <= PAUSE;
  // Space continues the word, except with `lettersFirst`, where it is always a shortcut.
  if (event.key === ' ' && continues && !lettersFirst) return `${typed.word} `;
  if (!isTypeaheadKey(event)) return undefined;
  if (continues) return typed.word + event.key;
  const begins = !lettersFirst || (!event.shiftKey && /\p{L}/u.test(event.key));
  return begins ? event.key : undefined;
}

/** Collects typed letters into a word: see {@link extendTypedWord}. */
export function useTypeahead({ lettersFirst = false } = {}): (
  event: KeyPress,
) => string | undefined {
  const typed = useRef<Typed>({ word: '', time: Number.NEGATIVE_INFINITY });
  return (event) => {
    const word = extendTypedWord(typed.current, event, lettersFirst);
    if (word !== undefined) typed.current = { word, time: event.timeStamp };
    return word;
  };
}
