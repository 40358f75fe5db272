import { useEffect } from 'react';
import type { Command } from '../../../design/commands/command.ts';
import { useWorkspace } from './workspace.tsx';

/** Shows on the canvas what commands would do, as long as the caller is there. */
export function usePreview(commands: readonly Command[] | undefined): void {
  const { session } = useWorkspace();
  useEffect(() => {
    if (commands === undefined) return undefined;
    session.getState().enter({ kind: 'preview', commands });
    return () => session.getState().leave('preview');
  }, [commands, session]);
}
