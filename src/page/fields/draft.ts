import { useEffect, useEffectEvent, useRef, useState } from 'react';
import type { ChangeEvent, KeyboardEvent } from 'react';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { KEEPS_ESCAPE, UNDOES_DESIGN } from '../ui/editing-target.ts';
import { isComposing, shortcutKeyOf } from '../ui/key-press.ts';
import { listenForLeaving } from './leave-field.ts';
import { openDrafts } from './open-drafts.ts';
import { useDocument, useWorkspace } from '../platform/react/workspace.tsx';

const texts = localizedTexts({
  notApplied: '{label}: “{text}” was not applied. {reason}',
  notEmptied: '{label} was not changed. {reason}',
  closed: 'The field closed while you were typing.',
});

/** Why an edit was rejected. Undefined if it was made. */
export type WriteResult = Message | undefined;

type Input = HTMLInputElement | HTMLTextAreaElement;

/** Typed text that is not in the design. */
interface Draft {
  readonly text: string;
  readonly input: Input;
  /** The field's label and stored text when the typing began. */
  readonly label: string;
  readonly base: string;
  /** Why the text was refused. */
  readonly problem?: Message;
}

export interface DraftOptions {
  /** The name of the field, for toasts. */
  readonly label: string;
  readonly stored: string;
  /** Gets the trimmed text, also if it equals `stored`: retyping a placeholder confirms the placeholder. */
  readonly write: (text: string) => WriteResult;
  /** Closes a field that is only open for one edit. Not called while the text is refused. */
  readonly onEnd?: ((byKey: boolean) => void) | undefined;
  /** For a field without room for a reason: a refusal shows as a toast, and `stored` returns. */
  readonly refusesInToast?: boolean;
}

/**
 * Keeps typed text in its field, and writes the text once: at Enter or Tab, or when the user leaves
 * the field. A draft that can be neither written nor kept is quoted in a toast.
 */
export function useTextDraft({ label, stored, write, onEnd, refusesInToast }: DraftOptions) {
  const { session } = useWorkspace();
  const designId = useDocument((state) => state.designId);
  const [draft, showDraft] = useState<Draft>();
  // The newest draft, because one gesture can ask for the commit several times before a render.
  const live = useRef<Draft>(undefined);
  /** The last discarded draft, and which of undo and redo brings the draft back. */
  const discarded = useRef<{ draft: Draft; backBy: 'undo' | 'redo' }>(undefined);
  const isReported = useRef(false);
  const setDraft = (next: Draft | undefined): void => showDraft((live.current = next));

  const report = (): void => {
    if (live.current === undefined || isReported.current) return;
    isReported.current = true;
    const { text, label: name, problem: reason = message(texts.closed) } = live.current;
    const said = text.trim() === '' ? texts.notEmptied : texts.notApplied;
    session.getState().notify('warning', message(said, { label: name, text, reason }));
  };
  const giveUp = (): void => {
    report();
    setDraft(undefined);
  };
  /** Returns false if the text is refused. */
  const commit = (): boolean => {
    const typed = live.current;
    if (typed === undefined) return true;
    // A refused text that the user has left must not slip in after a later edit has made it valid.
    if (typed.problem !== undefined && typed.input !== document.activeElement) return false;
    live.current = undefined;
    const problem = write(typed.text.trim());
    setDraft(problem && { ...typed, problem });
    if (problem !== undefined && refusesInToast) giveUp();
    return problem === undefined;
  };
  const finish = (byKey: boolean): boolean => {
    const isWritten = commit();
    if (isWritten) onEnd?.(byKey);
    return isWritten;
  };
  const finishLatest = useEffectEvent(finish);
  const reportLatest = useEffectEvent(report);
  const giveUpLatest = useEffectEvent(giveUp);

  const input = draft?.input;
  useEffect(() => {
    if (input === undefined) return undefined;
    const beforeShortcut = (): void => void (finishLatest(true) || reportLatest());
    openDrafts.add(beforeShortcut);
    const stop = listenForLeaving(input, {
      commit: () => finishLatest(false),
      report: () => reportLatest(),
      savesToFile: () => session.getState().disk !== null,
    });
    return () => {
      stop();
      openDrafts.delete(beforeShortcut);
    };
  }, [input, session]);
  // A closing field never writes, because its element may be gone, or another design may be open.
  useEffect(() => () => giveUpLatest(), [designId]);
  // A refused text that the user has left gives way to a new value, such as that of an undo.
  useEffect(() => {
    if (live.current !== undefined && live.current.input !== document.activeElement) giveUpLatest();
  }, [stored]);

  const change = (text: string, target: Input): void => {
    discarded.current = undefined;
    isReported.current = false;
    setDraft({ text, input: target, label, base: live.current?.base ?? stored });
  };
  const discard = (backBy: 'undo' | 'redo' = 'undo'): void => {
    discarded.current = live.current && { draft: live.current, backBy };
    setDraft(undefined);
  };
  /** Undo and redo of the whole draft. The browser's own undo would go back past the last commit. */
  const stepDraft = (step: 'undo' | 'redo', event: KeyboardEvent): void => {
    const back = discarded.current?.backBy === step ? discarded.current.draft : undefined;
    discarded.current = undefined;
    if (back === undefined && live.current === undefined) return;
    event.preventDefault();
    if (back !== undefined) setDraft(back);
    else if (step === 'undo') discard('redo');
  };
  const onKeyDown = (event: KeyboardEvent<Element>): void => {
    // On Windows, AltGr+Z types a letter, and counts as Ctrl+Alt+Z.
    if (isComposing(event.nativeEvent) || event.altKey) return;
    const isArea = event.currentTarget instanceof HTMLTextAreaElement;
    const withControl = event.ctrlKey || event.metaKey;
    const letter = shortcutKeyOf(event);
    // Tab commits before the focus moves, so that Tab finds a field that the commit adds.
    if (event.key === 'Tab' && onEnd === undefined) commit();
    else if (event.key === 'Enter' && (withControl || !isArea)) {
      // Enter must not also press the button that gets the focus from a closing field.
      if (onEnd !== undefined) event.preventDefault();
      finish(true);
    } else if (event.key === 'Escape' && (live.current ?? onEnd) !== undefined) {
      event.stopPropagation();
      // Escape saves a text of several lines, which would be too much to lose.
      if (!isArea || live.current?.problem !== undefined) discard();
      finish(true);
    } else if (withControl && (letter === 'z' || letter === 'y'))
      stepDraft(event.shiftKey || letter === 'y' ? 'redo' : 'undo', event);
  };
  return {
    /** The text of the draft. Undefined if the field shows `stored`. */
    typed: draft?.text,
    problem: draft?.problem,
    /** Whether another tab or the file has changed `stored` since the typing began. */
    isOvertaken: draft !== undefined && draft.base !== stored,
    change,
    commit,
    finish,
    discard: () => discard(),
    inputProps: {
      ...((draft ?? onEnd) !== undefined && KEEPS_ESCAPE),
      ...(draft === undefined && UNDOES_DESIGN),
      value: draft?.text ?? stored,
      onChange: ({ target }: ChangeEvent<Input>) => change(target.value, target),
      onKeyDown,
      onBlur: (): void => {
        discarded.current = undefined;
        finish(false);
      },
    },
  };
}
