import { useEffect } from 'react';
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
