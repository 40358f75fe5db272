import { Copy, Download } from 'lucide-react';
import { useMemo, useState, type ReactNode } from 'react';
import { message, type Localized } from '../../../design/model/message.ts';
import { hostListAsRunningDesign } from '../../../change/designs/infer-running-design.ts';
import { planReport } from '../../../change/output/plan-report.ts';
import { saveFile } from '../../platform/browser/files.ts';
import { runJob } from '../../platform/jobs/client.ts';
import { useCopyText } from '../../platform/react/copy-text.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useRiskChoices } from '../../platform/react/use-risk-choices.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { ButtonGroup } from '../../ui/button-group.tsx';
import { Button } from '../../ui/button.tsx';
import { Failure } from '../../ui/failure.tsx';
import styles from './changes.module.css';
import { PlanView } from './plan-view.tsx';
import { ChangeRunningVersionButton } from './running-version-question.tsx';
import { texts } from './texts.ts';
import type { ComparedStates } from './use-compared.ts';
import { isHostListVersion } from './use-sources.ts';
import type { Versions } from './use-versions.ts';
import { downloadName } from '../../platform/export/download-name.ts';
import { shownTitle } from '../../platform/export/shown-title.ts';
import type { Topology } from '../../../design/model/topology.ts';

const fromList: Localized = {
  en: 'A host list does not include the installer, network plugin, DNS domain or API server port, so the plan takes these from the target design.',
};
const copied: Localized = { en: 'The plan was copied as Markdown.' };

/** The steps that safely take a cluster from the earlier state to the later one. */
export function PlanSteps(props: { compared: ComparedStates; versions: Versions }): ReactNode {
  const { compared, versions } = props;
  const t = useTexts(texts);
  const { say, language } = useText();
  const copy = useCopyText();
  const { comparison, start, after: to } = compared;
  const isList = isHostListVersion(comparison.before);
  const from = useMemo(
    () => (isList ? hostListAsRunningDesign(start, to) : start),
    [isList, start, to],
  );
  const [dead, setDead] = useState<readonly string[]>([]);
  const { result: plan, error } = useJob('plan', { from, to, dead });
  const riskChoices = useRiskChoices();
  // The choices edit the open design, so they help only if it is the target.
  const isBlocked = comparison.after.topology === null && plan?.problems.length !== 0;
  const [writing, setWriting] = useState(false);
  const [failure, setFailure] = useState<string | null>(null);
  // A version is named only by its time or occasion, so add the name of the design.
  const stateTitle = (design: Topology, state: string): string => {
    const title = shownTitle(design, language);
    return [title, design.metadata.name].includes(state) ? title : `${title} (${state})`;
  };
  const names = {
    from: stateTitle(from, say(comparison.before.name)),
    to: stateTitle(to, say(comparison.after.name)),
  };
  const download = async (): Promise<void> => {
    setWriting(true);
    setFailure(null);
    try {
      const zip = await runJob('planZip', { from, to, dead, names, language });
      saveFile(`quorate-plan-${await downloadName(to, language)}.zip`, zip, 'application/zip');
      versions.keepPlanTarget(to);
    } catch (reason) {
      setFailure(t('plan.failed', { error: String(reason) }));
    }
    setWriting(false);
  };
  if (comparison.before.id === comparison.after.id) {
    return (
      <div className={styles['section']}>
        <p className={styles['note']}>{t('plan.chooseRunning')}</p>
      </div>
    );
  }
  return (
    <div className={styles['section']} aria-busy={plan === null && error === null}>
      <p className={styles['note']}>
        {t('plan.description', { name: say(comparison.before.name) })}
      </p>
      <ChangeRunningVersionButton comparison={comparison} versions={versions} />
      {isList && <p className={styles['note']}>{say(message(fromList))}</p>}
      {error === null ? (
        <PlanView from={from} plan={plan} dead={dead} onDead={setDead} />
      ) : (
        <Failure>{error}</Failure>
      )}
      {plan !== null && isBlocked && riskChoices && <ButtonGroup {...riskChoices} />}
      {failure !== null && <Failure>{failure}</Failure>}
      {plan !== null && plan.steps.length > 0 && (
        <>
          <Button icon={Download} disabled={writing} onClick={() => void download()}>
            {t(writing ? 'plan.downloading' : 'plan.download')}
          </Button>
          <Button
            icon={Copy}
            onClick={() => {
              copy(planReport(plan, names, language), message(copied));
              versions.keepPlanTarget(to);
            }}
          >
            {t('copy')}
          </Button>
        </>
      )}
    </div>
  );
}
