import { useEffect } from 'react';
import { useEdit } from '../../platform/react/edit.ts';
import { useText, useWorkspace } from '../../platform/react/workspace.tsx';
import { useToasts } from '../../ui/toast.tsx';
import { showNoticesAsToasts } from './show-notices.ts';

/** Shows the notices of the session as toasts, and at most one toast for each edit. */
export function Notices(): null {
  const workspace = useWorkspace();
  const toasts = useToasts();
  const edit = useEdit();
  const { say } = useText();
  useEffect(
    () => showNoticesAsToasts(workspace, { toasts, say, edit }),
    [workspace, toasts, say, edit],
  );
  return null;
}
