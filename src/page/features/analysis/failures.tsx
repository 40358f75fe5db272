import { CircleX, ClipboardCopy, FileDown, FlaskConical, Sheet } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import { matrixCsv, matrixMarkdown, matrixTable } from '../../../report/failure-matrix-table.ts';
import type { FailureMatrix } from '../../../verdict/analysis/scenario/failure-matrix.ts';
import { fileSlug } from '../../../format/slug.ts';
import { message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { saveFile } from '../../platform/files.ts';
import { useCopyText } from '../../platform/react/copy-text.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { topologyIndex, useDocument, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { EmptyState } from '../../ui/empty-state.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { SearchField } from '../../ui/search-field.tsx';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import { testIds } from '../../ui/test-ids.ts';
import { Toolbar } from '../../ui/toolbar.tsx';
import styles from './failures.module.css';
import { MatrixTable } from './matrix-table.tsx';
import { chosenRows, isLost, matrixRows, type MatrixFilter } from './matrix-rows.ts';
import { texts } from './texts.ts';

const copied = { en: 'The matrix was copied as a Markdown table.' };

/** A table of all single failures and their effects. */
export function SingleFailures(): ReactElement {
  const t = useTexts(texts);
  const topology = useDocument((state) => state.topology);
  const { latest, error } = useJob('failures', topology);
  if (error !== null) {
    return (
      <EmptyState
        icon={CircleX}
        title={t('matrix.failed')}
        text={t('matrix.failedText', { error })}
      />
    );
  }
  if (topology.components.length === 0) {
    return (
      <EmptyState icon={FlaskConical} title={t('matrix.empty')} text={t('matrix.emptyText')} />
    );
  }
  return (
    <div className={styles['panel']} data-testid={testIds.failures}>
      {latest === null ? (
        <div className={styles['waiting']}>
          <Spinner label={t('matrix.playing')} showLabel />
        </div>
      ) : (
        <Matrix topology={latest.input} matrix={latest.result} />
      )}
    </div>
  );
}

interface MatrixProps {
  readonly topology: Topology;
  readonly matrix: FailureMatrix;
}

function Matrix({ topology, matrix }: MatrixProps): ReactElement {
  const t = useTexts(texts);
  const { language } = useText();
  const [choice, setChoice] = useState<MatrixFilter>({ lostOnly: false, query: '', sorting: null });
  const index = topologyIndex(topology);
  const table = useMemo(() => matrixTable(index, matrix, language), [index, matrix, language]);
  const rows = useMemo(() => matrixRows(matrix, table), [matrix, table]);
  const shown = useMemo(() => chosenRows(rows, choice, language), [rows, choice, language]);
  return (
    <>
      <div className={styles['filters']}>
        <SegmentedControl<'all' | 'lost'>
          label={t('matrix.filter')}
          size="s"
          value={choice.lostOnly ? 'lost' : 'all'}
          onChange={(value) => setChoice({ ...choice, lostOnly: value === 'lost' })}
          segments={[
            { value: 'all', label: t('matrix.all', { count: rows.length }) },
            { value: 'lost', label: t('matrix.lost', { count: rows.filter(isLost).length }) },
          ]}
        />
        <SearchField
          className={styles['search']}
          label={t('matrix.search')}
          value={choice.query}
          onChange={(next) => setChoice({ ...choice, query: next })}
        />
        <span className={styles['grow']} />
        <Outputs topology={topology} matrix={matrix} />
      </div>
      <MatrixTable
        head={table.head}
        rows={shown}
        sorting={choice.sorting}
        onSort={(sorting) => setChoice({ ...choice, sorting })}
      />
    </>
  );
}

function Outputs({ topology, matrix }: MatrixProps): ReactElement {
  const t = useTexts(texts);
  const { language } = useText();
  const copy = useCopyText();
  const name = `${fileSlug(topology.metadata.name, 'design')}-failures`;
  const markdown = (): string => matrixMarkdown(topologyIndex(topology), matrix, language);
  const csv = (): string => matrixCsv(topologyIndex(topology), matrix, language);
  return (
    <Toolbar label={t('matrix.outputs')}>
      <IconButton
        icon={ClipboardCopy}
        size="s"
        label={t('matrix.copy')}
        onClick={() => copy(markdown(), message(copied))}
      />
      <IconButton
        icon={FileDown}
        size="s"
        label={t('matrix.markdown')}
        onClick={() => saveFile(`${name}.md`, markdown(), 'text/markdown')}
      />
      <IconButton
        icon={Sheet}
        size="s"
        label={t('matrix.csv')}
        onClick={() => saveFile(`${name}.csv`, csv(), 'text/csv')}
      />
    </Toolbar>
  );
}
