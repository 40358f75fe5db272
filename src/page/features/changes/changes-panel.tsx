import { CopyPlus, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useNarrow } from '../../platform/react/narrow.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { cx } from '../../ui/cx.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { TabPanel, Tabs } from '../../ui/tabs.tsx';
import { testIds } from '../../ui/test-ids.ts';
import { ChangeList } from './change-list.tsx';
import { AcceptOrUndoAllButtons } from './changes-line.tsx';
import styles from './changes.module.css';
import { ChangeImpact } from './change-impact.tsx';
import { ComparisonSidePicker } from './comparison-side-picker.tsx';
import { RunningVersionQuestion } from './running-version-question.tsx';
import { PlanSteps } from './steps.tsx';
import { texts } from './texts.ts';
import { useComparedStates } from './use-compared.ts';
import type { DesignOrigins } from './use-sources.ts';
import { useVersions } from './use-versions.ts';

const tabs = ['changes', 'meaning', 'steps'] as const;

function takeFocus(title: HTMLElement | null): void {
  title?.focus({ preventScroll: true });
}

/** What changed between two states, what that means, and the steps on a running cluster. */
export function ChangesPanel(places: DesignOrigins): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const narrow = useNarrow();
  const { enter, leave } = useSession(({ enter, leave }) => ({ enter, leave }));
  const compared = useComparedStates();
  const versions = useVersions(places.versions);
  if (compared === null) return null;
  const { comparison, changes } = compared;
  const { tab = 'changes', notes = [], openApart } = comparison;
  const show = (value: string): void => {
    const next = tabs.find((each) => each === value) ?? tab;
    enter({ kind: 'compare', comparison: { ...comparison, tab: next } });
  };
  return (
    <div data-testid={testIds.changes}>
      <div className={styles['head']}>
        <h2 ref={takeFocus} tabIndex={-1} data-region-start>
          {changes.length === 0 ? t('noChanges') : t('count', { count: changes.length })}
        </h2>
        {narrow && <AcceptOrUndoAllButtons compared={compared} versions={places.versions} />}
        <IconButton
          icon={X}
          size="s"
          label={t('leave')}
          shortcut="Escape"
          onClick={() => leave('compare')}
        />
      </div>
      <ComparisonSidePicker comparison={comparison} places={places} versions={versions} />
      {notes.map((note) => (
        <p key={say(note)} className={cx(styles['note'], styles['origin'])}>
          {say(note)}
        </p>
      ))}
      <Tabs
        label={t('title')}
        className={styles['tabs']}
        value={tab}
        onValueChange={show}
        tabs={tabs.map((value) => ({ value, label: t(`tabs.${value}`) }))}
      >
        <TabPanel value={tab}>
          {tab === 'changes' && <ChangeList compared={compared} versions={places.versions} />}
          {tab === 'meaning' && <ChangeImpact compared={compared} />}
          {tab === 'steps' &&
            (comparison.unconfirmed === comparison.before.id ? (
              <RunningVersionQuestion comparison={comparison} versions={versions} />
            ) : (
              <PlanSteps key={comparison.before.id} compared={compared} versions={versions} />
            ))}
        </TabPanel>
      </Tabs>
      {openApart !== undefined && (
        <div className={styles['foot']}>
          <Button size="s" variant="ghost" icon={CopyPlus} onClick={openApart}>
            {t('openApart')}
          </Button>
        </div>
      )}
    </div>
  );
}
