import { ViewportPortal } from '@xyflow/react';
import type { ReactElement } from 'react';
import { useTexts } from '../../../platform/react/use-texts.ts';
import { useWorkspace } from '../../../platform/react/workspace.tsx';
import { cx } from '../../../ui/cx.ts';
import type { Unsure } from '../scene/unsure.ts';
import { texts } from '../texts.ts';
import styles from './open-questions.module.css';

/**
 * Dashed placeholders for unconfirmed hosts and zones. A click opens the panel with the question.
 */
export function UnconfirmedPlaceholders({ unsure }: { unsure: readonly Unsure[] }): ReactElement {
  const t = useTexts(texts);
  const { session } = useWorkspace();
  const openQuestionPanel = (): void => {
    const { imported, set } = session.getState();
    set({ panel: imported === null ? 'problems' : 'import' });
  };
  return (
    <ViewportPortal>
      {unsure.map(({ fact, rect: { x, y, width, height } }) => (
        <div
          key={fact}
          className={styles['place']}
          data-fact={fact}
          style={{ transform: `translate(${x}px, ${y}px)`, width, height }}
        >
          <button type="button" className={cx(styles['ask'], 'nopan')} onClick={openQuestionPanel}>
            {t(`unsure.${fact}`)}
          </button>
        </div>
      ))}
    </ViewportPortal>
  );
}
