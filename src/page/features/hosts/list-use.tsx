import { useMemo, useState, type ReactNode } from 'react';
import { planNaming } from '../../../design/commands/table/name-hosts.ts';
import type { TablePlan } from '../../../design/commands/table/plan-table.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import styles from './paste.module.css';
import { texts } from './texts.ts';

type Use = 'name' | 'add';

/**
 * What a pasted list does: it adds its hosts, or it gives its names to the hosts of the design.
 * `choice` lets the user say which, if both are possible.
 */
export function useListUse(
  topology: Topology,
  planOn: ((topology: Topology) => TablePlan) | undefined,
): {
  readonly plan: TablePlan | undefined;
  readonly isNaming: boolean;
  readonly choice: ReactNode;
} {
  const t = useTexts(texts);
  const [chosen, setChosen] = useState<Use>();
  const adding = useMemo(() => planOn?.(topology), [planOn, topology]);
  const naming = useMemo(() => planOn && planNaming(topology, planOn), [planOn, topology]);
  if (naming === undefined) return { plan: adding, isNaming: false, choice: null };
  const use = chosen ?? (naming.isLikely ? 'name' : 'add');
  const { removed } = naming;
  return {
    plan: use === 'name' ? naming.plan : adding,
    isNaming: use === 'name',
    choice: (
      <div className={styles['use']}>
        <SegmentedControl<Use>
          label={t('listUse.label')}
          value={use}
          onChange={setChosen}
          segments={[
            { value: 'name', label: t('listUse.name') },
            { value: 'add', label: t('listUse.add') },
          ]}
        />
        {use === 'name' && removed.length > 0 && (
          <p>{t('listUse.removed', { names: removed.join(t('listUse.comma')) })}</p>
        )}
      </div>
    ),
  };
}
