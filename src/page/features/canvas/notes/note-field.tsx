import { useId, useLayoutEffect, useRef, type KeyboardEvent, type ReactElement } from 'react';
import { useTextDraft, type WriteResult } from '../../../fields/draft.ts';
import { useTexts } from '../../../platform/react/use-texts.ts';
import styles from './notes.module.css';
import { texts } from './texts.ts';
import { isComposing } from '../../../ui/key-press.ts';

interface NoteFieldProps {
  readonly label: string;
  readonly text: string;
  readonly width: number;
  readonly longest: number;
  readonly write: (text: string) => WriteResult;
  /** Closes the field. `byKey` is false if the user has left the field. */
  readonly onEnd: (byKey: boolean) => void;
}

/**
 * The text area for editing a note. Enter, Escape and blur all save the text, which can be undone.
 */
export function NoteField(props: NoteFieldProps): ReactElement {
  const { label, text, width, longest, write, onEnd } = props;
  const t = useTexts(texts);
  const draft = useTextDraft({ label, stored: text, write, onEnd });
  const written = draft.inputProps.value;
  const keys = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => {
    field.current?.focus({ preventScroll: true });
    field.current?.setSelectionRange(longest, longest);
  }, [longest]);

  const handleKey = (event: KeyboardEvent): void => {
    // Keys with Ctrl or Cmd go on to the page's shortcuts, such as Ctrl+S.
    if (!event.ctrlKey && !event.metaKey) event.stopPropagation();
    if (event.key !== 'Enter' || event.shiftKey || isComposing(event.nativeEvent))
      return draft.inputProps.onKeyDown(event);
    event.preventDefault();
    draft.finish(true);
  };
  return (
    <div className={styles['field']} style={{ width }} data-text={`${written} `}>
      <textarea
        {...draft.inputProps}
        ref={field}
        rows={1}
        aria-label={label}
        aria-describedby={keys}
        placeholder={t('placeholder')}
        enterKeyHint="done"
        maxLength={longest}
        onKeyDown={handleKey}
        // Shows the browser's context menu, which has Paste, instead of the canvas menu.
        onContextMenu={(event) => event.stopPropagation()}
        onPointerDown={(event) => event.stopPropagation()}
        onBlur={() => {
          // An empty note stays open when the window loses the focus, so that the user can copy
          // text from another window.
          if (document.hasFocus() || written !== '') draft.finish(false);
        }}
      />
      <span id={keys} hidden>
        {t('writingKeys')}
      </span>
    </div>
  );
}
