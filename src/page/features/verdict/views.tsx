import { memo, type ReactNode } from 'react';
import { severities, type Severity } from '../../../verdict/diagnostics/diagnostic.ts';
import { useAction, type ActionId } from '../../platform/react/actions.tsx';
import { useSession } from '../../platform/react/workspace.tsx';
import { Badge } from '../../ui/badge.tsx';
import { Tooltip } from '../../ui/tooltip.tsx';
import styles from './verdict.module.css';
import { useTexts } from '../../platform/react/use-texts.ts';
import { texts } from './texts.ts';

/**
 * Buttons that open and close the views of the design beside the canvas. An unfinished design has
 * only Mermaid and settings, and its line needs the room for the next step.
 */
export const Views = memo(function Views({ isFinished }: { isFinished: boolean }): ReactNode {
  const t = useTexts(texts);
  return (
    <nav className={styles['views']} aria-label={t('views.label')}>
      {isFinished && (
        <>
          <Problems />
          <View id="show-analysis" label={t('views.analysis')} />
          <View id="show-hosts" label={t('views.outline')} />
          <View id="show-files" label={t('views.configs')} />
        </>
      )}
      <View id="show-mermaid" label={t('views.diagram')} />
      <View id="show-settings" label={t('views.settings')} />
    </nav>
  );
});

interface ViewProps {
  readonly id: ActionId;
  readonly label: string;
  /** Accessible name and tooltip, if they say more than the label. */
  readonly name?: string | undefined;
  readonly children?: ReactNode;
}

function View({ id, label, name, children }: ViewProps): ReactNode {
  const { checked, shortcut, run } = useAction(id);
  return (
    <Tooltip content={name ?? label} shortcut={shortcut}>
      <button
        type="button"
        className={styles['view']}
        aria-label={name}
        aria-pressed={checked}
        onClick={run}
      >
        {label}
        {children}
      </button>
    </Tooltip>
  );
}

/** With the number of problems. Its colour tells the worst severity. */
function Problems(): ReactNode {
  const t = useTexts(texts);
  const diagnostics = useSession(({ assessment }) => assessment?.diagnostics);
  const waived = useSession(({ assessment }) => assessment?.waived.length ?? 0);
  const count = (of: Severity): number =>
    diagnostics?.filter(({ severity }) => severity === of).length ?? 0;
  const label = t('views.problems');
  if (diagnostics === undefined) return <View id="show-problems" label={label} />;
  const counts = [
    ...severities.map((severity) => t(`counts.${severity}`, { count: count(severity) })),
    ...(waived === 0 ? [] : [t('counts.waived', { count: waived })]),
  ];
  const name = t('openProblems', { counts: counts.join(t('comma')) });
  return (
    <View id="show-problems" label={label} name={name}>
      {diagnostics.length > 0 && (
        <Badge tone={diagnostics[0]?.severity}>{diagnostics.length}</Badge>
      )}
    </View>
  );
}
