import { memo, type ReactNode } from 'react';
import { useAction, type ActionId } from '../../platform/react/actions.tsx';
import { useCountToFill } from '../../platform/react/use-count-to-fill.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession } from '../../platform/react/workspace.tsx';
import { countedDiagnostics } from '../../store/counted-diagnostics.ts';
import { Badge } from '../../ui/badge.tsx';
import { testIds } from '../../ui/test-ids.ts';
import { texts } from './texts.ts';
import styles from './verdict.module.css';

/** The buttons in the verdict bar that open and close the panels. */
export const Views = memo(function Views({ disabled }: { disabled: boolean }): ReactNode {
  const t = useTexts(texts);
  const problems = useSession(countedDiagnostics);
  const toFill = useCountToFill();
  return (
    <fieldset className={styles['views']} aria-label={t('views')} disabled={disabled}>
      <PanelToggle id="show-problems">
        {problems.count > 0 && <Badge tone={problems.worst}>{problems.count}</Badge>}
      </PanelToggle>
      <PanelToggle id="show-hosts">
        {toFill > 0 && (
          <Badge tone="accent">
            <span data-testid={testIds.toFill}>{t('toFill', { count: toFill })}</span>
          </Badge>
        )}
      </PanelToggle>
      <PanelToggle id="show-mermaid" />
      <PanelToggle id="show-files" />
      <PanelToggle id="show-settings" />
    </fieldset>
  );
});

function PanelToggle({ id, children }: { id: ActionId; children?: ReactNode }): ReactNode {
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
