import { localizedTexts, message } from '../../../design/model/message.ts';
import type { TableFormat, TableViewId } from '../../../report/table-view-names.ts';
import type { PrintedTable } from '../../../report/table-views.ts';
import { writeClipboard, writeHtmlToClipboard } from '../../platform/browser/clipboard.ts';
import { saveFile } from '../../platform/browser/files.ts';
import { downloadName } from '../../platform/export/download-name.ts';
import { runJob } from '../../platform/jobs/client.ts';
import { runTaskWithProgress } from '../../platform/react/long-task.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { fileTypes } from './downloads.ts';

const texts = localizedTexts({
  writing: 'Generating the table…',
  copied: 'Table copied.',
  notCopied: 'The table could not be copied: {error}. Download it instead.',
  failed: 'The table could not be generated: {error}. The design is unchanged.',
});

export interface ChosenTable {
  readonly table: TableViewId | 'between-sites';
  readonly format: TableFormat;
}

function printTable(
  { document, session }: Workspace,
  { table, format }: ChosenTable,
  signal: AbortSignal,
): Promise<PrintedTable> {
  const { topology } = document.getState();
  const { language } = session.getState();
  const betweenSites = table === 'between-sites';
  const view = betweenSites ? 'connections' : table;
  const input = { topology, view, language, format, betweenSites, hasAddresses: true };
  return runJob('table', input, { signal });
}

export function downloadTable(workspace: Workspace, chosen: ChosenTable): Promise<void> {
  const { language, notify } = workspace.session.getState();
  return runTaskWithProgress(workspace.session, texts.writing, async (signal) => {
    try {
      const name = await downloadName(workspace.document.getState().topology, language);
      const { text, warnings } = await printTable(workspace, chosen, signal);
      const [extension, type] = fileTypes[chosen.format];
      if (text !== '') saveFile(`${name}-${chosen.table}.${extension}`, text, type);
      for (const each of warnings) notify('warning', each);
    } catch (error) {
      if (!signal.aborted) notify('error', message(texts.failed, { error: String(error) }));
    }
  });
}

/** Call it directly in a handler. HTML is copied as formatted text, for Word and Confluence. */
export function copyTable(workspace: Workspace, chosen: ChosenTable): Promise<void> {
  const { notify } = workspace.session.getState();
  return runTaskWithProgress(workspace.session, texts.writing, async (signal) => {
    const printing = printTable(workspace, chosen, signal);
    try {
      await (chosen.format === 'html'
        ? writeHtmlToClipboard(
            Promise.all([
              printing,
              printTable(workspace, { ...chosen, format: 'markdown' }, signal),
            ]).then(([html, plain]) => ({ html: html.text, text: plain.text })),
          )
        : // Only a file needs the byte order mark.
          writeClipboard(printing.then(({ text }) => text.replace(/^\uFEFF/, ''))));
      const { text, warnings } = await printing;
      if (text !== '') notify('ok', message(texts.copied));
      for (const each of warnings) notify('warning', each);
    } catch (error) {
      const detail = (error instanceof Error ? error.message : String(error)).replace(/\.$/, '');
      if (!signal.aborted) notify('warning', message(texts.notCopied, { error: detail }));
    }
  });
}
