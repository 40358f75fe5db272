import { localizedTexts } from '../../design/model/message.ts';
import { hiddenComment, heading } from '../../report/blocks/block.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { noteList } from '../runbook/left-out-section.ts';
import type { Exporter } from '../exporter.ts';

const texts = localizedTexts({
  title: 'Limits of the files for installers',
  intro:
    'kubespray, kubekey and kubeasz do not support everything in this design. A cluster that they install differs in these points:',
});

/** `tools/README.md`: what the files for installers leave out. It follows their exporters. */
export const installerLimitsExporter: Exporter = {
  id: 'installer-limits',
  title: { en: 'Limits of installers' },
  export: ({ language, header }, _written, { limits }) => {
    if (limits.length === 0) return { files: [], notes: [] };
    const content = printMarkdown(
      [hiddenComment(header), heading(1, texts.title), texts.intro, noteList(limits)],
      language,
    );
    return {
      files: [{ path: 'tools/README.md', content, mode: 0o644, syntax: 'markdown' }],
      notes: [],
    };
  },
};
