import type { ReactNode } from 'react';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import styles from './mermaid-panel.module.css';
import { texts } from './texts.ts';
import type { DraftState } from './use-draft.ts';

export interface ApplyStripProps {
  readonly edits: DraftState;
  /** Moves the focus elsewhere. Called before the strip and its focused button are removed. */
  readonly onLeave: () => void;
}

/**
 * The bar that summarises how the edited Mermaid text would change the design, or shows its syntax
 * error.
 */
export function ApplyEditsBar({ edits, onLeave }: ApplyStripProps): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const { proposal, mistake } = edits;
  const summary = mistake === undefined ? proposal?.summary : undefined;
  const statusText = (): string => {
    if (mistake === undefined) {
      return summary === undefined ? t(proposal === undefined ? 'reading' : 'idle') : say(summary);
    }
    const { line, message } = mistake;
    return line === undefined ? say(message) : t('mistake', { line, mistake: say(message) });
  };
  const status = mistake === undefined ? (summary === undefined ? 'idle' : 'edited') : 'broken';
  return (
    <div className={styles['strip']}>
      <output data-status={status}>{statusText()}</output>
      <Button
        size="s"
        onClick={() => {
          onLeave();
          edits.discard();
        }}
      >
        {t('discard')}
      </Button>
      <Button
        size="s"
        variant={summary === undefined ? 'default' : 'primary'}
        disabled={summary === undefined}
        onClick={() => {
          onLeave();
          void edits.apply();
        }}
      >
        {t('apply')}
      </Button>
    </div>
  );
}
