import { useLayoutEffect, useRef, type ReactElement, type RefObject } from 'react';
import { roleNames } from '../../../../picture/words.ts';
import { kindNames } from '../../../platform/react/kind-icon.tsx';
import { useText } from '../../../platform/react/workspace.tsx';
import { useTexts } from '../../../platform/react/use-texts.ts';
import { cx } from '../../../ui/cx.ts';
import { SeverityIcon } from '../../../ui/severity-icon.tsx';
import { testIds } from '../../../ui/test-ids.ts';
import { useCanvasUi, useCanvasUiStore } from '../canvas-ui.ts';
import styles from '../canvas.module.css';
import { texts } from '../texts.ts';

/** Text next to the pointer during a drag: what a drop will do, or why it is refused. */
export function DropHint({ frame }: { frame: RefObject<HTMLElement | null> }): ReactElement | null {
  const t = useTexts(texts);
  const { pick, say } = useText();
  const hint = useCanvasUi((state) => state.hint);
  const refusal = useCanvasUi((state) => state.refusal);
  const ui = useCanvasUiStore();
  const chip = useRef<HTMLDivElement>(null);

  // Set the position directly: rendering on each pointer move would be slow.
  useLayoutEffect(() => {
    const follow = (): void => {
      if (chip.current === null || frame.current === null) return;
      const box = frame.current.getBoundingClientRect();
      const { x, y } = ui.getState().pointer;
      chip.current.style.transform = `translate(${x - box.x + 16}px, ${y - box.y + 18}px)`;
    };
    follow();
    return ui.subscribe(follow);
  });

  if (hint === undefined && refusal === undefined) return null;
  const text =
    hint === undefined
      ? ''
      : t(`hints.${hint.key}`, {
          kind: hint.kind === undefined ? '' : pick(kindNames[hint.kind]),
          name: hint.role === undefined ? (hint.name ?? '') : pick(roleNames[hint.role]),
          place: hint.place ?? '',
          count: hint.count ?? 1,
        });
  return (
    <div
      ref={chip}
      className={cx(styles['hint'], refusal !== undefined && styles['refused'])}
      data-testid={testIds.canvasHint}
    >
      {refusal === undefined ? (
        <span>
          {text}
          {hint?.beside !== undefined && (
            <span className={styles['beside']}>{t(`hints.${hint.beside}`)}</span>
          )}
        </span>
      ) : (
        <>
          <SeverityIcon severity="error" size={14} />
          <span>{say(refusal)}</span>
        </>
      )}
    </div>
  );
}
