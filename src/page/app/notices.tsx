import { useEffect } from 'react';
import { useEdit } from '../platform/react/edit.ts';
import { useSession, useText, useWorkspace } from '../platform/react/workspace.tsx';
import { useToasts } from '../ui/toast.tsx';

/** Only the newest notice has a button, because the next edit outdates it. */
const withAction = 'notice with a button';

/** Shows the notices of the session as toasts. */
export function Notices(): null {
  const notices = useSession((state) => state.notices);
  const dismiss = useSession((state) => state.dismissNotice);
  const { document } = useWorkspace();
  const toasts = useToasts();
  const edit = useEdit();
  const { say } = useText();
  useEffect(
    () =>
      document.subscribe((now, was) => now.topology !== was.topology && toasts.dismiss(withAction)),
    [document, toasts],
  );
  useEffect(() => {
    for (const { id, tone, message, action } of notices) {
      const title = say(message);
      toasts.show({
        // A repeated notice replaces the previous one.
        id: action === undefined ? `${tone}: ${title}` : withAction,
        severity: tone,
        title,
        action: action && { label: say(action.label), onSelect: () => void edit(action.command) },
        ...(tone === 'error' && { duration: 0 }),
      });
      dismiss(id);
    }
  }, [notices, toasts, say, dismiss, edit]);
  return null;
}
