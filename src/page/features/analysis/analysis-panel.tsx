import {
  Activity,
  ChartBarDecreasing,
  ChevronDown,
  Clock4,
  Grid3x3,
  Lightbulb,
  Scissors,
  ShieldCheck,
} from 'lucide-react';
import { useEffect, useState, type ReactNode } from 'react';
import { useNarrowPanel } from '../../platform/react/narrow.ts';
import {
  useDocument,
  useSession,
  useTopologyIndex,
  useWorkspace,
} from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { analysisSections, type AnalysisSection } from '../../store/session-store.ts';
import { Button } from '../../ui/button.tsx';
import { EmptyState } from '../../ui/empty-state.tsx';
import type { IconComponent } from '../../ui/icon.ts';
import { SideTabs } from '../../ui/side-tabs.tsx';
import { testIds } from '../../ui/test-ids.ts';
import { AnalysisStatus } from './analysis-status.tsx';
import styles from './analysis.module.css';
import { heatOf } from './importance-rows.ts';
import { SectionContent } from './section-content.tsx';
import { useSectionNotes } from './section-notes.ts';
import { useAnalysis } from './use-analysis.ts';
import { texts } from './texts.ts';

const icons: Readonly<Record<AnalysisSection, IconComponent>> = {
  tolerances: ShieldCheck,
  failures: Grid3x3,
  'cut-sets': Scissors,
  downtime: Clock4,
  importance: ChartBarDecreasing,
  'next-changes': Lightbulb,
};

const forExperts: ReadonlySet<AnalysisSection> = new Set(['tolerances', 'cut-sets', 'importance']);

/** Shows what takes the API down, how likely that is, and what to change first. */
export function AnalysisPanel(): ReactNode {
  const t = useTexts(texts);
  const nothingDrawn = useDocument(
    ({ topology }) => topology.components.length + topology.endpoints.length === 0,
  );
  return (
    <div className={styles['panel']} data-testid={testIds.analysis}>
      {nothingDrawn ? (
        <EmptyState icon={Activity} title={t('empty')} text={t('emptyText')} />
      ) : (
        <Sections />
      )}
    </div>
  );
}

function Sections(): ReactNode {
  const t = useTexts(texts);
  const control = useAnalysis();
  useHeatMapUpkeep();
  const narrow = useNarrowPanel();
  const notes = useSectionNotes();
  const revision = useDocument((state) => state.revision);
  const section = useSession((state) => state.analysisSection);
  const set = useSession((state) => state.set);
  const { analysis, changes } = useSession((state) => state.analysis);
  const waiting = analysis?.revision !== revision || changes?.revision !== revision;
  // Once they were needed, these sections stay, so that no tab vanishes under the pointer.
  const [isExpert, setExpert] = useState(false);
  if (!isExpert && forExperts.has(section)) setExpert(true);
  const shown = analysisSections.filter((id) => isExpert || !forExperts.has(id));
  return (
    <SideTabs
      label={t('title')}
      narrow={narrow}
      value={section}
      onValueChange={(value) =>
        set({ analysisSection: analysisSections.find((id) => id === value) ?? 'failures' })
      }
      tabs={shown.map((id) => ({
        value: id,
        label: t(`sections.${id}`),
        icon: icons[id],
        note: notes[id],
      }))}
      foot={
        <>
          {!isExpert && (
            <Button
              size="s"
              variant="ghost"
              icon={ChevronDown}
              onClick={() => set({ analysisSection: 'tolerances' })}
            >
              {t('forExperts')}
            </Button>
          )}
          <AnalysisStatus waiting={waiting} {...control} />
        </>
      }
    >
      <SectionContent section={section} cancelled={control.cancelled} error={control.error} />
    </SideTabs>
  );
}

/** Updates the heat map after each analysis and removes it when the panel closes. */
function useHeatMapUpkeep(): void {
  const index = useTopologyIndex();
  const importance = useSession((state) => state.analysis.analysis?.value.importance);
  const painted = useSession((state) => state.mode.kind === 'heat');
  const { enter, leave } = useWorkspace().session.getState();
  useEffect(() => {
    if (painted && importance !== undefined)
      enter({ kind: 'heat', shares: heatOf(index, importance) });
  }, [painted, importance, index, enter]);
  useEffect(() => () => leave('heat'), [leave]);
}
