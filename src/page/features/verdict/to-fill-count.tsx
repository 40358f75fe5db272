import type { ReactNode } from 'react';
import { useNarrow } from '../../platform/react/narrow.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession, useDocument } from '../../platform/react/workspace.tsx';
import { testIds } from '../../ui/test-ids.ts';
import styles from './verdict.module.css';
import { texts } from './texts.ts';

/** The second statement of the line: how many values the config files still need. */
export function ToFillCount(): ReactNode {
  const t = useTexts(texts);
  const set = useSession((state) => state.set);
  const count = useSession(({ assessment }) => assessment?.toFill.length ?? 0);
  const readOnly = useDocument((state) => state.readOnly);
  // Half of a phone's screen has room for only one value.
  const narrow = useNarrow();
  return count === 0 || readOnly ? null : (
    <button
      type="button"
      className={styles['toFill']}
      data-testid={testIds.toFill}
      onClick={() =>
        set({
          panel: 'problems',
          inspecting: false,
          ...(narrow && { bottomMaximised: true }),
        })
      }
    >
      {t('toFill', { count })}
    </button>
  );
}
