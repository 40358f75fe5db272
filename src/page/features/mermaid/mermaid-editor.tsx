import { ArrowRightLeft, CircleAlert } from 'lucide-react';
import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import type { Diagram, ViewId } from '../../../picture/mermaid/view.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { useCodeLabels } from '../../platform/react/code-labels.ts';
import { useText, useWorkspace } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { givenState, now } from '../../store/comparison.ts';
import { Button } from '../../ui/button.tsx';
import { CodeEditor } from '../../ui/code-view/code-view.tsx';
import type { CodeMarker } from '../../ui/code-view/types.ts';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import styles from './mermaid-editor.module.css';
import { texts } from './texts.ts';
import { useMermaidDraft, type DraftState } from './use-draft.ts';

const editedText: Localized = { en: 'Edited Mermaid text' };

export interface MermaidEditorProps {
  readonly view: ViewId;
  readonly diagram: Diagram;
  /** Lines of the generated text that the last edit changed. */
  readonly changed: readonly number[];
  readonly label: string;
}

/** An editor for the Mermaid text. The canvas previews its edits, and “Changes” applies them. */
export function MermaidEditor({ view, diagram, changed, label }: MermaidEditorProps): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const { document, session } = useWorkspace();
  const labels = useCodeLabels();
  const frame = useRef<HTMLElement>(null);
  const draft = useMermaidDraft(view, diagram);
  const { text, isEdited, proposal, discard } = draft;
  const status = statusOf(draft);
  const markers = useMemo<readonly CodeMarker[]>(() => {
    if (proposal?.ok !== false) return [];
    const { line = 1, column = 1 } = proposal;
    return [{ line, column, message: say(proposal.message) }];
  }, [proposal, say]);
  // The canvas cannot be edited during a preview, so it ends when the user leaves the text.
  const [hasFocus, setFocus] = useState(false);
  const previews = hasFocus && isEdited;
  useEffect(() => {
    if (!previews || proposal?.ok !== true) return;
    session.getState().enter({ kind: 'preview', commands: proposal.commands });
  }, [previews, proposal, session]);
  useEffect(
    () => (previews ? () => session.getState().leave('preview') : undefined),
    [previews, session],
  );
  const review = (): void => {
    if (proposal?.ok !== true) return;
    const { topology, notes } = proposal;
    const after = givenState(message(editedText), topology);
    session.getState().compare({ before: now, after, notes, onDecided: discard });
  };
  const ofDesign = (travel: () => unknown) => (): boolean => {
    if (!isEdited) travel();
    return !isEdited;
  };
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- it only watches the focus of its controls
    <section
      className={styles['editor']}
      ref={frame}
      tabIndex={-1}
      aria-label={t('editor')}
      onFocus={() => setFocus(true)}
      onBlur={({ currentTarget, relatedTarget }) => setFocus(currentTarget.contains(relatedTarget))}
    >
      <div className={styles['code']}>
        <CodeEditor
          value={text}
          onChange={draft.type}
          language="mermaid"
          ariaLabel={label}
          labels={labels}
          markers={markers}
          changedLines={isEdited ? undefined : changed}
          savepoint={diagram.text}
          onUndo={ofDesign(() => document.getState().undo())}
          onRedo={ofDesign(() => document.getState().redo())}
          onEscape={() => frame.current?.focus()}
        />
      </div>
      {proposal?.ok === true && proposal.notes.length > 0 && (
        <ul className={styles['notes']} aria-label={t('notTaken')}>
          {proposal.notes.map((note) => (
            <li key={say(note)}>
              <SeverityIcon severity="warning" />
              {say(note)}
            </li>
          ))}
        </ul>
      )}
      <div className={styles['foot']}>
        <output className={styles['status']} data-status={status}>
          {status === 'broken' ? (
            <CircleAlert size={12} aria-hidden />
          ) : (
            <ArrowRightLeft size={12} aria-hidden />
          )}
          {t(`status.${status}`)}
        </output>
        <Button
          size="s"
          disabled={!isEdited}
          onClick={() => {
            frame.current?.focus();
            discard();
          }}
        >
          {t('discard')}
        </Button>
        <Button
          size="s"
          variant={status === 'edited' ? 'primary' : 'default'}
          disabled={status !== 'edited'}
          onClick={review}
        >
          {t('review')}
        </Button>
      </div>
    </section>
  );
}

function statusOf({ isEdited, proposal }: DraftState): keyof typeof texts.status {
  if (!isEdited) return 'same';
  if (proposal === undefined) return 'pending';
  if (!proposal.ok) return 'broken';
  return proposal.commands.length === 0 ? 'idle' : 'edited';
}
