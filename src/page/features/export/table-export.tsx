import { Table } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { inLanguage } from '../../../design/model/message.ts';
import { tableViewIds, tableViewTitles } from '../../../report/table-view-names.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useLanguage, useWorkspace } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { BareSelect } from '../../ui/select.tsx';
import styles from './export.module.css';
import { ExportRow } from './export-row.tsx';
import { copyTable, downloadTable, type ChosenTable } from './take-table.ts';
import { texts } from './texts.ts';

const formats = [
  { value: 'csv', label: 'CSV' },
  { value: 'markdown', label: 'Markdown' },
  { value: 'html', label: 'HTML' },
  { value: 'asciidoc', label: 'AsciiDoc' },
] as const;

/** The row that copies or downloads one table. */
export function TableExport({ disabled }: { readonly disabled: boolean }): ReactNode {
  const t = useTexts(texts);
  const language = useLanguage();
  const workspace = useWorkspace();
  const [table, setTable] = useState<ChosenTable['table']>('connections');
  const [format, setFormat] = useState<ChosenTable['format']>('csv');
  const tables = tableViewIds.flatMap((value) => [
    { value, label: inLanguage(tableViewTitles[value], language) },
    ...(value === 'connections'
      ? [{ value: 'between-sites', label: t('table.betweenSites') } as const]
      : []),
  ]);
  return (
    <>
      <ExportRow
        icon={Table}
        name={t('table.name')}
        about={t('table.about')}
        button={{
          children: t('download'),
          disabled,
          onClick: () => void downloadTable(workspace, { table, format }),
        }}
      />
      <div className={styles['table']}>
        <div className={styles['words']}>
          <BareSelect
            label={t('table.which')}
            size="s"
            value={table}
            onChange={setTable}
            disabled={disabled}
            options={tables}
          />
        </div>
        <div className={styles['choice']}>
          <BareSelect
            label={t('table.format')}
            size="s"
            value={format}
            onChange={setFormat}
            disabled={disabled}
            options={formats}
          />
        </div>
        <Button
          size="s"
          className={styles['go']}
          disabled={disabled}
          onClick={() => void copyTable(workspace, { table, format })}
        >
          {t('table.copy')}
        </Button>
      </div>
    </>
  );
}
