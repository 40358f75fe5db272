import { ChevronRight, Plus } from 'lucide-react';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { ImportCandidate } from '../../../import/import-candidate.ts';
import type { ImportedDesign, ImportFailure } from '../../../import/importer.ts';
import type { Translate } from '../../../locales/text-table.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useDocument, useSession, useText, useWorkspace } from '../../platform/react/workspace.tsx';
import type { Imported } from '../../store/imported.ts';
import { Button } from '../../ui/button.tsx';
import { Failure } from '../../ui/failure.tsx';
import { Select } from '../../ui/select.tsx';
import { testIds } from '../../ui/test-ids.ts';
import { Disagreements, useOpenDisagreements } from './disagreements.tsx';
import styles from './import.module.css';
import { importedKindLabel } from './imported-kind-label.ts';
import { ShapeList } from './shape-list.tsx';
import { openImportResult } from './show-reading.ts';
import { texts } from './texts.ts';

export interface ImportPanelProps {
  /** The parts of the files that are not in the design. */
  readonly leftOut: ReactNode;
  /** The questions that the files do not answer, with their choices. Null if there are none. */
  readonly questions: ReactNode;
  /** Lets the user choose more files, and reads them together with these. */
  readonly onAdd: (files: readonly File[]) => void;
}

/** The panel after an import: open questions, assumptions, and the source of each element. */
export function ImportPanel({ leftOut, questions, onAdd }: ImportPanelProps): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const workspace = useWorkspace();
  const imported = useSession((state) => state.imported);
  const topology = useDocument((state) => state.topology);
  const unedited = imported?.readings.find((each) => each.topology === topology);
  const reading = unedited ?? imported?.readings.at(-1);
  const design = reading?.candidate.result.design;
  const open = useOpenDisagreements(design?.disagreements);
  useClosingAfterLastAnswer(
    unedited === undefined || imported?.confirmed !== undefined,
    open.length + (topology.checks.leftOut ?? []).length,
  );
  if (imported === null || reading === undefined || design === undefined) return null;
  const { result } = reading.candidate;
  const asked = new Set(design.disagreements?.flatMap((each) => each.notes.map(say)));
  const notes = design.notes.map(say).filter((note) => !asked.has(note));
  return (
    <div className={styles['panel']} data-testid={testIds.imported} data-scrolls>
      <section>
        {imported.candidates.length > 1 && (
          <DesignSelect imported={imported} chosen={reading.chosen} />
        )}
        <div className={styles['tools']}>
          <output className={styles['summary']}>{describeCounts(design, t)}</output>
          {design.shapes.length === 0 && design.elements.length > 0 && (
            <Button size="s" icon={Plus} onClick={() => onAdd(imported.files)}>
              {t('addFile')}
            </Button>
          )}
        </div>
        {result.ok ? (
          design.requests?.map(say).map((request) => <p key={request}>{request}</p>)
        ) : (
          <ImportFailureMessage failure={result.failure} />
        )}
      </section>
      {leftOut}
      <Disagreements open={open} />
      {questions !== null && (
        <section className={styles['open']}>
          <h3>{t('questions')}</h3>
          {questions}
        </section>
      )}
      {notes.length > 0 && (
        <section>
          <h3>{t('assumptions')}</h3>
          <ul className={styles['notes']}>
            {notes.map((note, position) => (
              // oxlint-disable-next-line react/no-array-index-key -- notes never change place
              <li key={position}>{note}</li>
            ))}
          </ul>
        </section>
      )}
      {design.shapes.length > 0 ? (
        <ShapeList
          key={reading.chosen}
          shapes={design.shapes}
          corrections={reading.corrections}
          isEdited={unedited === undefined}
          onChange={(corrections) =>
            openImportResult(workspace, imported, { chosen: reading.chosen, corrections }, true)
          }
        />
      ) : (
        <ImportEvidenceList design={design} />
      )}
    </div>
  );
}

/** Closes the panel when the user answers the last open question. */
function useClosingAfterLastAnswer(isAnswered: boolean, others: number): void {
  const set = useSession((state) => state.set);
  const open = useSession(({ assessment, assessing }) =>
    assessing || assessment === null ? undefined : assessment.unknown.length + others,
  );
  const wasOpen = useRef(false);
  useEffect(() => {
    if (open === undefined) return;
    if (open === 0 && wasOpen.current && isAnswered) set({ panel: null });
    wasOpen.current = open > 0;
  }, [open, isAnswered, set]);
}

/** A selector for the designs found in the files. Choosing an unreadable one shows its error. */
function DesignSelect({ imported, chosen }: { imported: Imported; chosen: number }): ReactNode {
  const t = useTexts(texts);
  const workspace = useWorkspace();
  const [failure, setFailure] = useState<ImportFailure | null>(null);
  const describeCandidate = ({ line, result }: ImportCandidate): string =>
    [
      line > 1 ? t('line', { line }) : '',
      result.ok ? describeCounts(result.design, t) : t('notReadable'),
    ]
      .filter(Boolean)
      .join(' · ');
  const choose = (at: number): void => {
    const result = imported.candidates[at]?.result;
    setFailure(result?.ok === false && result.design === undefined ? result.failure : null);
    openImportResult(workspace, imported, { chosen: at, corrections: new Map() }, true);
  };
  return (
    <>
      <Select
        label={t('list', { count: imported.candidates.length })}
        value={String(chosen)}
        options={imported.candidates.map((candidate, at) => ({
          value: String(at),
          label: candidate.title,
          note: describeCandidate(candidate),
        }))}
        onChange={(at) => choose(Number(at))}
      />
      {failure !== null && <ImportFailureMessage failure={failure} />}
    </>
  );
}

/** Component counts of a design, for example “2 load balancers, 3 masters”. */
function describeCounts({ topology }: ImportedDesign, t: Translate<typeof texts>): string {
  const kinds = ['load-balancer', 'control-plane', 'etcd', 'worker'] as const;
  const counts = kinds.flatMap((kind) => {
    const count = topology.components.filter((component) => component.kind === kind).length;
    return count === 0 ? [] : [t(`count.${kind}`, { count })];
  });
  return counts.length === 0 ? t('nothing') : counts.join(t('separator', {}));
}

function ImportFailureMessage({ failure }: { failure: ImportFailure }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  return (
    <Failure>
      {say(failure.message)}{' '}
      {failure.line !== undefined &&
        t('position', { line: failure.line, column: failure.column ?? 1 })}
    </Failure>
  );
}

/**
 * Lists each element with its source file and line. The list can be long, so it renders only while
 * expanded.
 */
function ImportEvidenceList({ design }: { design: ImportedDesign }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const [isOpen, setOpen] = useState(design.elements.length <= 40);
  if (design.elements.length === 0) return null;
  return (
    <details
      className={styles['evidence']}
      open={isOpen}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary>
        <ChevronRight size={14} aria-hidden />
        {t('evidence')}
      </summary>
      <dl>
        {isOpen &&
          design.elements.map(({ id, name, readAs, evidence }) => (
            <div key={`${id} ${readAs}`}>
              <dt>
                {name} <span className={styles['quiet']}>{importedKindLabel(readAs, t)}</span>
              </dt>
              <dd className={styles['quiet']}>{say(evidence)}</dd>
            </div>
          ))}
      </dl>
    </details>
  );
}
