import { useEffect, useState } from 'react';
import type { Command } from '../../../design/commands/command.ts';
import type { Message } from '../../../design/model/message.ts';
import { useWorkspace } from './workspace.tsx';

/**
 * Shows on the canvas what commands would do, as long as the caller is there.
 * @param verdict replaces the verdict of the design in the bar
 */
export function usePreview(commands: readonly Command[] | undefined, verdict?: Message): void {
  const { session } = useWorkspace();
  useEffect(() => {
    if (commands === undefined) return undefined;
    session.getState().enter({ kind: 'preview', commands, verdict });
    return () => session.getState().leave('preview');
  }, [commands, verdict, session]);
}

/** Milliseconds that the pointer must rest on the button, so that a passing one changes nothing. */
const rest = 250;

/**
 * Previews commands while a button has the focus or the pointer. `pointing` has its event handlers.
 * Call `endPreview` before applying the commands, or the canvas draws their result twice.
 */
export function usePointedPreview(commands: readonly Command[] | undefined, isAlwaysShown = false) {
  const { session } = useWorkspace();
  const [focused, setFocused] = useState(false);
  const [pointed, setPointed] = useState(false);
  const [rested, setRested] = useState(false);
  useEffect(() => {
    if (!pointed) return undefined;
    const timer = setTimeout(() => setRested(true), rest);
    return () => {
      clearTimeout(timer);
      setRested(false);
    };
  }, [pointed]);
  usePreview(isAlwaysShown || focused || rested ? commands : undefined);
  const pointing = {
    onFocus: () => setFocused(true),
    onBlur: () => setFocused(false),
    onPointerEnter: () => setPointed(true),
    onPointerLeave: () => setPointed(false),
  };
  const endPreview = (): void => {
    setFocused(false);
    setPointed(false);
    session.getState().leave('preview');
  };
  return { pointing, endPreview };
}
