import {
  useId,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactElement,
} from 'react';
import { useTexts } from '../../../platform/react/use-texts.ts';
import { KEEPS_ESCAPE } from '../../../ui/editing-target.ts';
import styles from './notes.module.css';
import { texts } from './texts.ts';
import { isComposing } from '../../../ui/key-press.ts';

interface NoteFieldProps {
  readonly label: string;
  readonly text: string;
  readonly width: number;
  readonly longest: number;
  /** Called to save the text. Returns false to keep the field open. `byKey` is false on blur. */
  readonly onEnd: (text: string, byKey: boolean) => boolean;
}

/**
 * The text area for editing a note. Enter, Escape and blur all save the text, which can be undone.
 */
export function NoteField({ label, text, width, longest, onEnd }: NoteFieldProps): ReactElement {
  const t = useTexts(texts);
  const [written, setWritten] = useState(text);
  const keys = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  // Prevents a second save from the blur event that fires when the field is unmounted.
  const hasEnded = useRef(false);
  useLayoutEffect(() => {
    field.current?.focus({ preventScroll: true });
    field.current?.setSelectionRange(longest, longest);
  }, [longest]);

  const finishEditing = (byKey: boolean): void => {
    if (hasEnded.current) return;
    hasEnded.current = true;
    hasEnded.current = onEnd(written, byKey);
  };
  const handleKey = (event: KeyboardEvent): void => {
    // Keys with Ctrl or Cmd go on to the page's shortcuts, such as Ctrl+S.
    if (!event.ctrlKey && !event.metaKey) event.stopPropagation();
    if (isComposing(event.nativeEvent)) return;
    if (event.key !== 'Escape' && (event.key !== 'Enter' || event.shiftKey)) return;
    event.preventDefault();
    finishEditing(true);
  };
  return (
    <div className={styles['field']} style={{ width }} data-text={`${written} `}>
      <textarea
        {...KEEPS_ESCAPE}
        ref={field}
        rows={1}
        aria-label={label}
        aria-describedby={keys}
        placeholder={t('placeholder')}
        enterKeyHint="done"
        maxLength={longest}
        value={written}
        onChange={(event) => setWritten(event.target.value)}
        onKeyDown={handleKey}
        // Shows the browser's context menu, which has Paste, instead of the canvas menu.
        onContextMenu={(event) => event.stopPropagation()}
        onPointerDown={(event) => event.stopPropagation()}
        onBlur={() => {
          // An empty note stays open when the window loses the focus, so that the user can copy
          // text from another window.
          if (document.hasFocus() || written !== '') finishEditing(false);
        }}
      />
      <span id={keys} hidden>
        {t('writingKeys')}
      </span>
    </div>
  );
}
