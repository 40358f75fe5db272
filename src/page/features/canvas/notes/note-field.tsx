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

interface NoteFieldProps {
  readonly label: string;
  readonly text: string;
  readonly width: number;
  readonly longest: number;
  /** Returns whether the writing has ended. `byKey` is false if the focus has gone elsewhere. */
  readonly onEnd: (text: string, byKey: boolean) => boolean;
}

/** The text of a note while it is written. Every way out keeps the text, and undo takes it back. */
export function NoteField({ label, text, width, longest, onEnd }: NoteFieldProps): ReactElement {
  const t = useTexts(texts);
  const [written, setWritten] = useState(text);
  const keys = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  // A field that is taken away loses the focus, which must not save the text again.
  const hasEnded = useRef(false);
  useLayoutEffect(() => {
    field.current?.focus({ preventScroll: true });
    field.current?.setSelectionRange(longest, longest);
  }, [longest]);

  const end = (byKey: boolean): void => {
    if (hasEnded.current) return;
    hasEnded.current = true;
    hasEnded.current = onEnd(written, byKey);
  };
  const press = (event: KeyboardEvent): void => {
    event.stopPropagation();
    // These keys belong to the input method. Safari ends the composition before its last key.
    if (event.nativeEvent.isComposing || event.nativeEvent.keyCode === 229) return;
    if (event.key !== 'Escape' && (event.key !== 'Enter' || event.shiftKey)) return;
    event.preventDefault();
    end(true);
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
        onKeyDown={press}
        // The field has the menu of the browser, with Paste, and not that of the canvas.
        onContextMenu={(event) => event.stopPropagation()}
        onPointerDown={(event) => event.stopPropagation()}
        onBlur={() => {
          // Somebody who fetches the text from another window comes back to the empty note.
          if (document.hasFocus() || written !== '') end(false);
        }}
      />
      <span id={keys} hidden>
        {t('writingKeys')}
      </span>
    </div>
  );
}
