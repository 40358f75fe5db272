import { Download } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { verbatim } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { failureMatrixCaveat, failureMatrixCsv } from '../../../report/failure-matrix-table.ts';
import { availabilityText } from '../../../verdict/analysis/exact/availability-text.ts';
import { describeOwnDowntime } from '../../../verdict/analysis/exact/downtime-notes.ts';
import { saveFile } from '../../platform/browser/files.ts';
import { runJob } from '../../platform/jobs/client.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import {
  useText,
  useDocument,
  useSession,
  topologyIndex,
} from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { PanelFrame } from '../../ui/panel-frame.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import { testIds } from '../../ui/test-ids.ts';
import styles from './analysis.module.css';
import { Assumptions } from './assumptions.tsx';
import { BestChange } from './best-change.tsx';
import { DowntimeCauseTable } from './downtime-cause-table.tsx';
import { texts } from './texts.ts';
import { downloadName } from '../../platform/export/download-name.ts';

/** The downtime of the API by cause, and the assumptions behind it. */
export function AnalysisPanel(): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const topology = useDocument((state) => state.topology);
  const { latest, error } = useJob('causes', topology);
  // Shows the previous result until the new one is computed, so that the layout does not jump.
  const { statement, explained, assumed } = latest?.result ?? {};
  const downtime = explained?.downtime;
  const renderStatus = (): ReactElement => {
    if (error !== null) return <p role="alert">{t('failed', { error })}</p>;
    if (statement === undefined) return <Spinner label={t('computing')} showLabel />;
    return explained === null ? <p>{t('tooLarge')}</p> : <b>{say(statement.sentence)}</b>;
  };
  return (
    <PanelFrame
      title={downtime === undefined ? t('title') : say(describeOwnDowntime(topology, downtime))}
      head={
        downtime?.isMeasured === true && (
          <span className={styles['small']}>
            {t('available', { percent: say(availabilityText(downtime.unavailability)) })}
          </span>
        )
      }
      footer={<AnalysisFooter topology={topology} />}
    >
      <div
        className={styles['page']}
        aria-busy={latest?.input !== topology}
        data-testid={testIds.analysis}
      >
        {explained && error === null ? (
          <DowntimeCauseTable explained={explained} assumed={assumed} />
        ) : (
          <div className={styles['lead']}>{renderStatus()}</div>
        )}
        {explained !== undefined && (
          <>
            <BestChange topology={topology} />
            <Assumptions downtime={downtime} />
          </>
        )}
      </div>
    </PanelFrame>
  );
}

function AnalysisFooter({ topology }: { topology: Topology }): ReactElement {
  const t = useTexts(texts);
  const { language } = useText();
  const notify = useSession((state) => state.notify);
  const [isBusy, setBusy] = useState(false);
  const download = async (): Promise<void> => {
    setBusy(true);
    try {
      const matrix = await runJob('failures', topology);
      const csv = failureMatrixCsv(topologyIndex(topology), matrix, language);
      saveFile(`${await downloadName(topology, language)}-failures.csv`, csv, 'text/csv');
      const condition = failureMatrixCaveat(topologyIndex(topology));
      if (condition !== undefined) notify('warning', condition);
    } catch (error) {
      notify('error', verbatim(t('failed', { error: String(error) })));
    }
    setBusy(false);
  };
  return (
    <div className={styles['footer']}>
      <span className={styles['small']}>{t('model')}</span>
      <Button size="s" icon={Download} disabled={isBusy} onClick={() => void download()}>
        {t('csv')}
      </Button>
    </div>
  );
}
