import { ShieldOff, Undo2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { removeWaiverCommand } from '../../../verdict/diagnostics/waive.ts';
import { isAcceptance, waiverOf } from '../../../design/model/requirements/waivers.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useDocument, useText, useWorkspace } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import type { Assessment, ExplainedDiagnostic } from '../../store/assessment.ts';
import { Badge } from '../../ui/badge.tsx';
import { Button } from '../../ui/button.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import type { Listed } from './problem-groups.ts';
import styles from './problems.module.css';
import { useElementName } from './use-element-name.ts';
import { useRemoveWaiver } from './use-remove-waiver.ts';
import { texts } from './texts.ts';

export interface WaivedRowsProps {
  readonly waived: readonly Listed[];
  readonly unused: Assessment['unusedWaivers'];
  /** Key of the row that is the tab stop. */
  readonly tabbable: string | null;
}

/** Waived problems with their reasons, and waivers that match no problem. */
export function WaivedRows({ waived, unused, tabbable }: WaivedRowsProps): ReactNode {
  const t = useTexts(texts);
  return (
    <ul aria-label={t('waived', { count: waived.length })}>
      {waived.map(({ key, diagnostic }) => (
        <WaivedRow key={key} row={`waived ${key}`} diagnostic={diagnostic} tabbable={tabbable} />
      ))}
      {unused.map((each) => (
        <UnusedWaiverRow
          key={unusedWaiverKey(each)}
          row={unusedWaiverKey(each)}
          unused={each}
          tabbable={tabbable}
        />
      ))}
    </ul>
  );
}

export function unusedWaiverKey({ waiver }: Assessment['unusedWaivers'][number]): string {
  return `unused ${waiver.rule} ${waiver.element ?? ''}`;
}

interface RowProps {
  readonly row: string;
  readonly tabbable: string | null;
}

function WaivedRow({
  row,
  diagnostic,
  tabbable,
}: RowProps & { diagnostic: ExplainedDiagnostic }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const { session } = useWorkspace();
  const waivers = useDocument((state) => state.topology.checks.waivers);
  const takeBack = useRemoveWaiver();
  // Undefined for a problem that restates an accepted loss, and returns with that acceptance.
  const own = waiverOf(waivers, diagnostic);
  const ofRule = own !== undefined && own.element === undefined;
  const tabIndex = tabbable === row ? 0 : -1;
  const ids = diagnostic.targets.map(({ id }) => id);
  return (
    <li className={styles['row']} data-row={row}>
      <div className={styles['head']}>
        <button
          type="button"
          data-walk={row}
          tabIndex={tabIndex}
          className={styles['main']}
          onClick={() => {
            session.getState().select(ids);
            session.getState().requestView('reveal', ids);
          }}
        >
          <SeverityIcon severity={diagnostic.severity} label={t(`one.${diagnostic.severity}`)} />
          <span className={styles['message']}>
            {say(diagnostic.texts.message)}
            <span className={styles['why']}>
              {t('reason', { reason: diagnostic.waiver?.reason ?? '' })}
            </span>
          </span>
          {ofRule && <Badge title={t('wholeRuleText')}>{t('wholeRule')}</Badge>}
          <span className={styles['rule']}>{diagnostic.rule}</span>
        </button>
        {own !== undefined && (
          <Button size="s" icon={Undo2} tabIndex={tabIndex} onClick={() => takeBack(diagnostic)}>
            {t('takeBack')}
          </Button>
        )}
      </div>
    </li>
  );
}

function UnusedWaiverRow({
  row,
  unused: { waiver, title },
  tabbable,
}: RowProps & { unused: Assessment['unusedWaivers'][number] }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const { document } = useWorkspace();
  const edit = useEdit();
  const nameOf = useElementName();
  const tabIndex = tabbable === row ? 0 : -1;
  const about = waiver.element === undefined ? t('waiver.rule') : nameOf(waiver.element);
  return (
    <li className={styles['row']} data-row={row}>
      <div className={styles['head']}>
        <button type="button" data-walk={row} tabIndex={tabIndex} className={styles['main']}>
          <ShieldOff size={15} aria-hidden />
          <span className={styles['message']}>
            {isAcceptance(waiver)
              ? t('accepted.dormant', { who: about })
              : t('unused', { rule: say(title), about })}
            <span className={styles['why']}>{t('reason', { reason: waiver.reason })}</span>
          </span>
          <span className={styles['rule']}>{waiver.rule}</span>
        </button>
        <Button
          size="s"
          icon={Undo2}
          tabIndex={tabIndex}
          onClick={() => edit(removeWaiverCommand(document.getState().topology, waiver, title))}
        >
          {t('takeBack')}
        </Button>
      </div>
    </li>
  );
}
