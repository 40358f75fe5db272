import { memo, type ReactNode } from 'react';
import { useAction, type ActionId } from '../../platform/react/actions.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession } from '../../platform/react/workspace.tsx';
import { countedDiagnostics } from '../../store/counted-diagnostics.ts';
import { Badge } from '../../ui/badge.tsx';
import { testIds } from '../../ui/test-ids.ts';
import { texts } from './texts.ts';
import styles from './verdict.module.css';

/** The words of the bar. Each opens and closes a panel. */
export const Views = memo(function Views({ disabled }: { disabled: boolean }): ReactNode {
  const t = useTexts(texts);
  const problems = useSession(countedDiagnostics);
  const toFill = useSession(({ assessment }) => assessment?.toFill ?? 0);
  return (
    <fieldset className={styles['views']} aria-label={t('views')} disabled={disabled}>
      <View id="show-problems">
        {problems.count > 0 && <Badge tone={problems.worst}>{problems.count}</Badge>}
      </View>
      <View id="show-hosts">
        {toFill > 0 && (
          <Badge tone="accent">
            <span data-testid={testIds.toFill}>{t('toFill', { count: toFill })}</span>
          </Badge>
        )}
      </View>
      <View id="show-mermaid" />
      <View id="show-files" />
      <View id="show-settings" />
    </fieldset>
  );
});

function View({ id, children }: { id: ActionId; children?: ReactNode }): ReactNode {
  const { label, checked, run } = useAction(id);
  return (
    <button
      type="button"
      className={styles['view']}
      data-action={id}
      aria-pressed={checked}
      onClick={run}
    >
      {label}
      {children}
    </button>
  );
}
