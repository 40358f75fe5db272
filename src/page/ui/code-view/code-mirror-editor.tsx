import { history, historyKeymap, isolateHistory } from '@codemirror/commands';
import { EditorView, keymap } from '@codemirror/view';
import { useEffect, useRef, type ReactElement } from 'react';
import { testIds } from '../test-ids.ts';
import styles from './code-view.module.css';
import { highlightChangedLines, markErrors } from './decorations.ts';
import { FromOutside, mountCodeMirror, type MountedCode } from './mount.ts';
import type { CodeEditorProps, CodeMarker } from './types.ts';

const NO_MARKERS: readonly CodeMarker[] = [];
const NO_LINES: readonly number[] = [];

/** The editor itself. {@link CodeEditor} loads it when it is first needed. */
export function CodeMirrorEditor({
  value,
  onChange,
  ariaLabel,
  labels,
  markers = NO_MARKERS,
  changedLines = NO_LINES,
  readOnly = false,
  onUndo,
  onRedo,
  savepoint,
  onEscape,
}: CodeEditorProps): ReactElement {
  const host = useRef<HTMLDivElement>(null);
  const mounted = useRef<MountedCode | null>(null);
  const calls = useRef({ onChange, onUndo, onRedo, onEscape });
  useEffect(() => {
    calls.current = { onChange, onUndo, onRedo, onEscape };
  });
  // The order of the effects matters: later ones need the editor that the first one creates.
  useEffect(() => {
    if (!host.current) return undefined;
    const code = mountCodeMirror(host.current, [
      history(),
      keymap.of([
        { key: 'Mod-z', run: () => calls.current.onUndo?.() ?? false },
        { key: 'Mod-y', run: () => calls.current.onRedo?.() ?? false },
        { key: 'Mod-Shift-z', run: () => calls.current.onRedo?.() ?? false },
        {
          key: 'Escape',
          run: () => {
            calls.current.onEscape?.();
            return calls.current.onEscape !== undefined;
          },
        },
        ...historyKeymap,
      ]),
      EditorView.updateListener.of(({ docChanged, transactions, state }) => {
        const typed = transactions.some(
          (transaction) => transaction.docChanged && !transaction.annotation(FromOutside),
        );
        if (docChanged && typed) calls.current.onChange(state.doc.toString());
      }),
    ]);
    mounted.current = code;
    return () => code.destroy();
  }, []);
  useEffect(() => {
    mounted.current?.configure({ labels, ariaLabel, readOnly });
  }, [labels, ariaLabel, readOnly]);
  useEffect(() => {
    mounted.current?.setMarks([markErrors(markers), highlightChangedLines(changedLines)]);
  }, [markers, changedLines]);
  useEffect(() => mounted.current?.setText(value), [value]);
  useEffect(() => {
    mounted.current?.view.dispatch({ annotations: isolateHistory.of('full') });
  }, [savepoint]);

  return <div ref={host} className={styles['host']} data-testid={testIds.codeEditor} />;
}
