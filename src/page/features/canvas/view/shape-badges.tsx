import { useNodeId } from '@xyflow/react';
import { ArrowRightLeft, CircleMinus, CirclePlus, PencilLine } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { soleComponent } from '../../../../design/layout/layout.ts';
import type { Severity } from '../../../../verdict/diagnostics/diagnostic.ts';
import {
  topologyIndex,
  useSession,
  useText,
  useWorkspace,
} from '../../../platform/react/workspace.tsx';
import { useTexts } from '../../../platform/react/use-texts.ts';
import type { ExplainedDiagnostic } from '../../../store/assessment.ts';
import { SeverityIcon } from '../../../ui/severity-icon.tsx';
import type { CanvasNode, StackData } from '../scene/node-types.ts';
import type { Mark } from '../scene/preview.ts';
import { PartitionBadge, SimulationWarningIcon, UnreachableBadge } from './played-parts.tsx';
import styles from './shapes.module.css';
import { texts } from '../texts.ts';

/**
 * Icons and badges of a shape. Most shapes have none, and there can be hundreds, so each is
 * rendered only if it shows something.
 */
export function ShapeBadges({ data }: { data: CanvasNode['data'] }): ReactElement {
  const { mark, severity, diagnosticCount, played } = data;
  const isCutOffZone = played?.fate === 'unreachable' && 'kind' in data && data.kind === 'zone';
  return (
    <>
      {played?.cutFrom !== undefined && <PartitionBadge cutFrom={played.cutFrom} />}
      {mark !== undefined && <ChangeBadge mark={mark} data={data} />}
      {severity !== undefined && (
        <SeverityBadge
          severity={severity}
          count={diagnosticCount}
          hosts={'down' in data ? (data as StackData).hosts : undefined}
        />
      )}
      {isCutOffZone && <UnreachableBadge played={played} />}
      {played?.fate !== undefined && severity === undefined && !isCutOffZone && (
        <SimulationWarningIcon played={played} fate={played.fate} />
      )}
    </>
  );
}

/** The most problems that the tooltip of a badge lists. */
const mostListed = 4;

/**
 * A badge with the worst severity of a shape. Its tooltip lists the problems, and a click opens the
 * worst one. Keyboard users find them in the inspector.
 */
function SeverityBadge(props: {
  severity: Severity;
  count: number;
  hosts: readonly string[] | undefined;
}): ReactElement {
  const { severity, count, hosts } = props;
  const t = useTexts(texts);
  const { say } = useText();
  const { document, session } = useWorkspace();
  const id = useNodeId() ?? '';
  const [said, setSaid] = useState('');
  // Looks up the problems only on hover or click, because hundreds of shapes can have a badge.
  const problems = (): readonly ExplainedDiagnostic[] => {
    const index = topologyIndex(document.getState().topology);
    const meant = new Set(
      (hosts ?? [id]).flatMap((each) => [each, soleComponent(index, each)?.id]),
    );
    return (session.getState().assessment?.diagnostics ?? []).filter(({ targets }) =>
      targets.some((target) => meant.has(target.id)),
    );
  };
  return (
    <button
      type="button"
      aria-hidden
      tabIndex={-1}
      className={styles['badge']}
      title={[t(`aria.${severity}`, { count }), said].join('\n').trim()}
      data-severity={severity}
      onPointerEnter={() =>
        setSaid(
          problems()
            .slice(0, mostListed)
            .map((each) => say(each.texts.message))
            .join('\n'),
        )
      }
      onClick={(event) => {
        const [worst] = problems();
        if (worst === undefined) return;
        event.stopPropagation();
        const askedProblem = { rule: worst.rule, about: worst.targets[0].id };
        session.getState().set({ panel: 'problems', askedProblem });
      }}
    >
      <SeverityIcon severity={severity} size={15} />
    </button>
  );
}

const markIcons = {
  added: CirclePlus,
  changed: PencilLine,
  removed: CircleMinus,
  moved: ArrowRightLeft,
};

/** How a shape changes in a preview, or between two compared states. */
function ChangeBadge({
  mark,
  data,
}: {
  mark: Mark;
  data: CanvasNode['data'];
}): ReactElement | null {
  const t = useTexts(texts);
  const comparing = useSession((state) => state.mode.kind === 'compare');
  if (mark === 'former') return null;
  // A comparison shows the change in words. Component rows and cluster labels have no room, so they
  // get an icon.
  if (comparing && !('shared' in data) && !('needs' in data)) {
    const { formerly: value } = data;
    const said = mark === 'changed' && value !== undefined ? t('was', { value }) : undefined;
    return <span className={styles['changeNote']}>{said ?? t(`compared.${mark}`)}</span>;
  }
  const Icon = markIcons[mark];
  return (
    <span
      className={styles['previewMark']}
      title={t(comparing ? `compared.${mark}` : `marks.${mark}`)}
    >
      <Icon size={14} aria-hidden />
    </span>
  );
}
