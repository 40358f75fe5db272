import { localizedTexts } from '../../design/model/message.ts';
import { hiddenComment, heading } from '../../report/blocks/block.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { uniqueNoteList } from '../runbook/left-out-section.ts';
import type { Exporter } from '../exporter.ts';

const texts = localizedTexts({
  title: 'Limitations of the installer files',
  intro:
    'The installer files do not cover everything in this design. To make the installed cluster match the design, add the following to the installer’s own settings:',
  steps:
    'The load balancers, the DNS record, the certificate names and the zone labels may need additional steps, which are in the main `README.md`.',
});

/**
 * `tools/README.md`: what the files for installers leave out. It must run after the installers'
 * exporters, which report the `limits`.
 */
export const installerLimitsExporter: Exporter = {
  id: 'installer-limits',
  title: { en: 'Installer limitations' },
  export: ({ language, header }, _written, { limits }) => {
    if (limits.length === 0) return { files: [], notes: [] };
    const content = printMarkdown(
      [
        hiddenComment(header),
        heading(1, texts.title),
        texts.intro,
        uniqueNoteList(limits),
        texts.steps,
      ],
      language,
    );
    return {
      files: [{ path: 'tools/README.md', content, mode: 0o644, syntax: 'markdown' }],
      notes: [],
    };
  },
};
