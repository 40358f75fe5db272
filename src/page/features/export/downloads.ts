import { localizedTexts, message } from '../../../design/model/message.ts';
import { designToEmbed } from '../../../picture/files/job.ts';
import { designPageFile, type PageFormat } from '../../../report/page-file.ts';
import { saveFile } from '../../platform/browser/files.ts';
import { documentFooterOf } from '../../platform/export/formatted-design.ts';
import { runJob } from '../../platform/jobs/client.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { downloadName } from '../../platform/export/download-name.ts';

const texts = localizedTexts({
  failed: 'The page could not be generated: {error}. The design is unchanged.',
});

/** The extension and media type of each format. */
export const fileTypes = {
  csv: ['csv', 'text/csv'],
  markdown: ['md', 'text/markdown'],
  hugo: ['md', 'text/markdown'],
  asciidoc: ['adoc', 'text/asciidoc'],
  html: ['html', 'text/html'],
} as const;

/**
 * Downloads the design document (“Page for Word”) in `format`. Errors are shown as a notification.
 */
export async function downloadDesignDocument(
  { document, session, preferences }: Workspace,
  format: PageFormat,
): Promise<void> {
  const { topology } = document.getState();
  const { language, notify } = session.getState();
  try {
    const page = await runJob('documentPage', { topology, language });
    const { includeDesign } = preferences.getState();
    const { carried, notes } = designToEmbed(topology, includeDesign && format === 'html');
    const [extension, type] = fileTypes[format];
    const footer = documentFooterOf(topology, language, includeDesign);
    const text = designPageFile(format, page, footer, carried?.word);
    saveFile(`${await downloadName(topology, language)}.${extension}`, text, type);
    for (const note of notes) notify('warning', note);
  } catch (error) {
    notify('error', message(texts.failed, { error: String(error) }));
  }
}

/** Downloads the design review in a format that has the picture instead of Mermaid diagrams. */
export async function downloadDesignReview(
  { document, session }: Workspace,
  format: Exclude<PageFormat, 'markdown'>,
): Promise<void> {
  const { topology } = document.getState();
  const { language, notify } = session.getState();
  try {
    const page = await runJob('reviewPage', { topology, language });
    const [extension, type] = fileTypes[format];
    const text = designPageFile(format, page, documentFooterOf(topology, language));
    saveFile(`${await downloadName(topology, language)}-review.${extension}`, text, type);
  } catch (error) {
    notify('error', message(texts.failed, { error: String(error) }));
  }
}
