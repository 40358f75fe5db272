import { useEffect } from 'react';
import { announce } from '../../ui/announce.ts';

/**
 * Milliseconds without a change before a verdict is announced, so that typing does not cause a
 * stream of messages.
 */
const settled = 1200;

/** The last announced text. The first text is not announced, because users can read the bar. */
let lastSpoken: string | null = null;

/** Reads a new verdict aloud. */
export function useAnnouncement(text: string): void {
  useEffect(() => {
    if (lastSpoken === null) lastSpoken = text;
    if (text === lastSpoken) return undefined;
    const timer = setTimeout(() => {
      lastSpoken = text;
      announce(text);
    }, settled);
    return () => clearTimeout(timer);
  }, [text]);
}
