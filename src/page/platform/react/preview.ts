import { useEffect, useState } from 'react';
import type { Command } from '../../../design/commands/command.ts';
import type { Message } from '../../../design/model/message.ts';
import { useWorkspace } from './workspace.tsx';

/**
 * Previews `commands` on the canvas while the calling component is mounted.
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

/** Milliseconds of hovering before a preview starts, so that a passing pointer triggers none. */
const hoverDelay = 250;

/**
 * Previews commands while a button has the focus or the pointer. `pointing` has its event handlers.
 * Call `endPreview` before applying the commands, or the canvas draws their result twice.
 */
export function useHoverPreview(commands: readonly Command[] | undefined, isAlwaysShown = false) {
  const { session } = useWorkspace();
  const [focused, setFocused] = useState(false);
  const [pointed, setPointed] = useState(false);
  const [rested, setRested] = useState(false);
  useEffect(() => {
    if (!pointed) return undefined;
    const timer = setTimeout(() => setRested(true), hoverDelay);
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
