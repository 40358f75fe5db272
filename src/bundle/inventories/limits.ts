import { localizedTexts } from '../../design/model/message.ts';
import { hiddenComment, heading } from '../../report/blocks/block.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { uniqueNoteList } from '../runbook/left-out-section.ts';
import type { Exporter } from '../exporter.ts';

const texts = localizedTexts({
  title: 'Limits of the files for installers',
  intro:
    'The files for installers do not contain everything in this design. Unless you add these points to the installer’s own settings, its cluster differs:',
  steps:
    'The load balancers, the DNS record, the certificate’s names and the zone labels can need further steps. The main `README.md` has these steps.',
});

/**
 * `tools/README.md`: what the files for installers leave out. It must run after the installers'
 * exporters, which report the `limits`.
 */
export const installerLimitsExporter: Exporter = {
  id: 'installer-limits',
  title: { en: 'Limits of installers' },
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
