import { useCallback } from 'react';
import { message, type Localized, type Message } from '../../../design/model/message.ts';
import type { SessionState } from '../../store/session-store.ts';
import { writeClipboard } from '../browser/clipboard.ts';
import { useWorkspace } from './workspace.tsx';

const refused: Localized = {
  en: 'The browser blocked copying. Select the text and copy it with the keyboard.',
};

/**
 * Returns a function that copies a text and reports the result as a toast. If `text` rejects, its
 * creator reports the error.
 */
export function useCopyText(): (text: string | Promise<string>, done: Message) => void {
  const { session } = useWorkspace();
  return useCallback(
    (text, done) => {
      const copied = { made: text, done, refused: message(refused) };
      void notifyCopyResult(session.getState().notify, writeClipboard(text), copied);
    },
    [session],
  );
}

/** Reports the result of a clipboard write as a toast, unless there was no text to write. */
export async function notifyCopyResult(
  notify: SessionState['notify'],
  writing: Promise<void>,
  { made, done, refused }: { made: unknown; done: Message; refused: Message },
): Promise<void> {
  try {
    await writing;
    notify('ok', done);
  } catch {
    await Promise.resolve(made).then(
      () => notify('warning', refused),
      () => undefined,
    );
  }
}
