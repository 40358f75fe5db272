import { Columns2, FileInput, FlaskConical } from 'lucide-react';
import type { ReactNode } from 'react';
import { useAction, type ActionId } from '../../platform/react/actions.tsx';
import { useDocument, useSession } from '../../platform/react/workspace.tsx';
import { useCountToFill } from '../../platform/react/use-count-to-fill.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { countedDiagnostics } from '../../store/counted-diagnostics.ts';
import { isSimulating } from '../../store/mode.ts';
import { shownPanel, type PanelId } from '../../store/open-panel.ts';
import { Badge } from '../../ui/badge.tsx';
import type { IconComponent } from '../../ui/icon.ts';
import styles from './dock.module.css';
import { texts } from '../texts.ts';

/**
 * The bottom bar of a narrow page, with buttons that open the panels. In a read-only design or a
 * simulation, it offers only the design, What if and the problems.
 */
export function Dock(): ReactNode {
  const t = useTexts(texts);
  const problems = useSession(countedDiagnostics);
  const toFill = useCountToFill();
  const simulating = useSession(isSimulating);
  const reading = useDocument((state) => state.readOnly) || simulating;
  const open = useSession(shownPanel);
  const isImported = useSession((state) => state.imported !== null);
  const set = useSession((state) => state.set);
  const toggleProps = (panel: PanelId) => ({
    checked: open === panel,
    run: () => set({ panel: open === panel ? null : panel }),
  });
  return (
    <nav data-region className={styles['dock']} aria-label={t('dock.label')}>
      <DockButton
        icon={Columns2}
        label={t('dock.design')}
        checked={open === null || open === 'inspector'}
        run={() => set({ panel: null, inspecting: false })}
      />
      {reading && (
        <DockButton icon={FlaskConical} label={t('dock.whatIf')} {...toggleProps('what-if')} />
      )}
      {isImported && !reading && (
        <DockButton icon={FileInput} label={t('dock.import')} {...toggleProps('import')} />
      )}
      <DockAction id="show-problems">
        {problems.count > 0 && <Badge tone={problems.worst}>{problems.count}</Badge>}
      </DockAction>
      {!reading && (
        <>
          <DockAction id="show-hosts">
            {toFill > 0 && <Badge tone="accent">{toFill}</Badge>}
          </DockAction>
          <DockAction id="show-mermaid" />
          <DockAction id="show-files" />
        </>
      )}
    </nav>
  );
}

interface DockButtonProps {
  icon?: IconComponent | undefined;
  label: string;
  checked: boolean | undefined;
  run: () => void;
  action?: ActionId;
  children?: ReactNode;
}

function DockAction({ id, children }: { id: ActionId; children?: ReactNode }): ReactNode {
  const { icon, label, checked, run } = useAction(id);
  return (
    <DockButton icon={icon} label={label} checked={checked} run={run} action={id}>
      {children}
    </DockButton>
  );
}

function DockButton({
  icon: Icon,
  label,
  checked,
  run,
  action,
  children,
}: DockButtonProps): ReactNode {
  return (
    <button
      type="button"
      className={styles['button']}
      aria-pressed={checked}
      data-action={action}
      onClick={run}
    >
      <span className={styles['icon']}>
        {Icon && <Icon size={20} aria-hidden />}
        {children}
      </span>
      {label}
    </button>
  );
}
