import { Copy, Download } from 'lucide-react';
import { useMemo, type ReactNode } from 'react';
import { tableForPage } from '../../../report/blocks/print-markdown.ts';
import {
  connectionCsv,
  connectionLimits,
  connectionTable,
} from '../../../report/connection-table.ts';
import { fileSlug } from '../../../format/slug.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { saveFile } from '../../platform/files.ts';
import { useCopyText } from '../../platform/react/copy-text.ts';
import { useText, useTopologyIndex } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { ExportOutput } from './export-tab.tsx';
import { Blocks, Paper } from './paper.tsx';
import { texts } from './texts.ts';

const copied: Localized = { en: 'Text copied.' };
/** The files name all hosts. */
const mostNames = 24;

/** All connections of the design, for a firewall request. */
export function ConnectionsDocument(): ReactNode {
  const t = useTexts(texts);
  const { language, pick } = useText();
  const index = useTopologyIndex();
  const copyText = useCopyText();
  const table = useMemo(() => connectionTable(index, { language, mostNames }), [index, language]);
  const isEmpty = table.rows.length === 0;
  const copy = (): void =>
    copyText(tableForPage('markdown', connectionTable(index, { language })), message(copied));
  const download = (): void => {
    const name = fileSlug(index.topology.metadata.name, 'design');
    saveFile(`${name}-connections.csv`, connectionCsv(index, language), 'text/csv');
  };
  return (
    <ExportOutput
      actions={
        <>
          <Button icon={Copy} disabled={isEmpty} onClick={copy}>
            {t('document.copyMarkdown')}
          </Button>
          <Button variant="primary" icon={Download} disabled={isEmpty} onClick={download}>
            {t('document.downloadCsv')}
          </Button>
        </>
      }
    >
      {isEmpty ? (
        <p>{t('document.noConnections')}</p>
      ) : (
        <Paper>
          <Blocks blocks={[table, { kind: 'paragraph', text: pick(connectionLimits) }]} />
        </Paper>
      )}
    </ExportOutput>
  );
}
