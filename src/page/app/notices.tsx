import { useEffect } from 'react';
import { useSession, useText } from '../platform/react/workspace.tsx';
import { useToasts } from '../ui/toast.tsx';

/** Shows the notices of the session as toasts. */
export function Notices(): null {
  const notices = useSession((state) => state.notices);
  const dismiss = useSession((state) => state.dismissNotice);
  const toasts = useToasts();
  const { say } = useText();
  useEffect(() => {
    for (const { id, tone, message } of notices) {
      const title = say(message);
      toasts.show({
        // A repeated notice replaces the previous one.
        id: `${tone}: ${title}`,
        severity: tone,
        title,
        ...(tone === 'error' && { duration: 0 }),
      });
      dismiss(id);
    }
  }, [notices, toasts, say, dismiss]);
  return null;
}
