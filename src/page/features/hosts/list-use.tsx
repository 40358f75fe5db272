import { useMemo, useState } from 'react';
import type { ListChoices } from '../../../design/lists/list-row.ts';
import type { LeftOut } from '../../../design/model/provenance/left-out.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { previewPaste, type PasteInput } from '../../platform/jobs/paste.ts';
import { mostHostsWithoutWorker } from '../../platform/react/long-edit.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import styles from './paste.module.css';
import { texts } from './texts.ts';

/** The most removed elements to name. More would push the rows out of the dialog. */
const mostNames = 12;

/**
 * Plans how a pasted list is applied: by adding its hosts, or by replacing those of the design.
 * `choice` is the control to switch, shown if both are possible.
 *
 * A large list or design is planned in a worker. Until it answers, the previous plan is returned with
 * `isOutdated`. That plan is only for showing, and must not be applied.
 */
export function usePastedListPlan(
  topology: Topology,
  text: string,
  choices: ListChoices,
  keepsHosts = false,
  skipped?: readonly LeftOut[],
) {
  const t = useTexts(texts);
  const [chosen, setChosen] = useState<PasteInput['chosen']>(keepsHosts ? 'add' : undefined);
  const input = useMemo(
    () => ({ topology, text, choices, chosen, skipped }),
    [topology, text, choices, chosen, skipped],
  );
  const isLarge =
    text !== '' &&
    Math.max(topology.hosts.length, text.split('\n').length) > mostHostsWithoutWorker;
  const direct = useMemo(
    () => (isLarge ? null : { input, result: previewPaste(input) }),
    [isLarge, input],
  );
  const { latest, result, error } = useJob('pastePreview', isLarge ? input : null);
  const shown = direct ?? latest;
  const { list, plan, problem, canReplace, isReplacing } = shown?.result ?? {};
  const removed = plan ? removedNames(topology, plan.after) : [];
  const names = [...removed.slice(0, mostNames), ...(removed.length > mostNames ? ['…'] : [])];
  const choice = canReplace && topology.hosts.length + topology.failureDomains.length > 0 && (
    <div className={styles['use']}>
      <SegmentedControl
        label={t('listUse.label')}
        value={isReplacing ? 'replace' : 'add'}
        onChange={setChosen}
        segments={(['replace', 'add'] as const).map((value) => ({
          value,
          label: t(`listUse.${value}`),
        }))}
      />
      {names.length > 0 && <p>{t('listUse.removed', { names: names.join(t('listUse.comma')) })}</p>}
    </div>
  );
  const isOutdated = isLarge && result === null;
  const plannedText = shown?.input.text ?? '';
  return { list, plan, problem, isReplacing, choice, plannedText, isOutdated, error };
}

function removedNames(before: Topology, after: Topology): string[] {
  return (['hosts', 'endpoints', 'failureDomains'] as const).flatMap((list) => {
    const left = new Set(after[list].map(({ id }) => id));
    return before[list].flatMap(({ id, name }) => (left.has(id) ? [] : name));
  });
}
