import { Columns2, FileInput, FlaskConical, Plus, SlidersHorizontal } from 'lucide-react';
import type { ReactNode } from 'react';
import { useAction, type ActionId } from '../platform/react/actions.tsx';
import { useDocument, useSession } from '../platform/react/workspace.tsx';
import { useTexts } from '../platform/react/use-texts.ts';
import { isSimulating } from '../store/mode.ts';
import { Badge } from '../ui/badge.tsx';
import type { IconComponent } from '../ui/icon.ts';
import styles from './dock.module.css';
import { texts } from './texts.ts';

/**
 * Buttons near the thumb on a narrow page, which open palette, inspector and panels. While nothing
 * can be edited, they lead to what is worth reading.
 */
export function Dock(): ReactNode {
  const t = useTexts(texts);
  const diagnostics = useSession((state) => state.assessment?.diagnostics);
  const selects = useSession((state) => state.selection.size > 0);
  const simulating = useSession(isSimulating);
  const reading = useDocument((state) => state.readOnly) || simulating;
  const open = useSession(({ sheet, panel }) => sheet ?? panel);
  const isImported = useSession((state) => state.imported !== null);
  const set = useSession((state) => state.set);
  return (
    <nav data-region className={styles['dock']} aria-label={t('dock.label')}>
      {reading ? (
        <>
          <DockButton
            icon={Columns2}
            label={t('dock.design')}
            checked={open === null}
            run={() => set({ sheet: null, panel: null, bottomMaximised: false })}
          />
          <DockButton
            icon={FlaskConical}
            label={t('dock.whatIf')}
            checked={open === 'what-if'}
            run={() => set({ sheet: open === 'what-if' ? null : 'what-if' })}
          />
        </>
      ) : (
        <>
          <DockAction id="toggle-palette" icon={Plus} label={t('dock.add')} />
          <DockAction
            id="toggle-inspector"
            icon={SlidersHorizontal}
            label={t(selects ? 'dock.properties' : 'dock.settings')}
          />
        </>
      )}
      {isImported && !reading && (
        <DockButton
          icon={FileInput}
          label={t('panels.import')}
          checked={open === 'import'}
          run={() => set({ panel: open === 'import' ? null : 'import' })}
        />
      )}
      <DockAction id="show-problems" label={t('panels.problems')}>
        {diagnostics !== undefined && diagnostics.length > 0 && (
          <Badge tone={diagnostics[0]?.severity}>{diagnostics.length}</Badge>
        )}
      </DockAction>
      {!reading && <DockAction id="show-analysis" label={t('panels.analysis')} />}
      {!reading && <DockAction id="show-files" label={t('panels.files')} />}
    </nav>
  );
}

interface DockButtonProps {
  icon?: IconComponent | undefined;
  label: string;
  checked: boolean | undefined;
  run: () => void;
  children?: ReactNode;
}

function DockAction({
  id,
  ...shown
}: Omit<DockButtonProps, 'checked' | 'run'> & { id: ActionId }): ReactNode {
  const { icon, checked, run } = useAction(id);
  return <DockButton icon={icon} checked={checked} run={run} {...shown} />;
}

function DockButton({ icon: Icon, label, checked, run, children }: DockButtonProps): ReactNode {
  return (
    <button type="button" className={styles['button']} aria-pressed={checked} onClick={run}>
      <span className={styles['icon']}>
        {Icon && <Icon size={20} aria-hidden />}
        {children}
      </span>
      {label}
    </button>
  );
}
