import {
  ClipboardCheck,
  ClipboardCopy,
  Download,
  FileText,
  ImageDown,
  Link,
  Presentation,
  Printer,
} from 'lucide-react';
import { localizedTexts, message, type Language } from '../../../design/model/message.ts';
import { writeClipboard } from '../../platform/browser/clipboard.ts';
import { saveFile } from '../../platform/browser/files.ts';
import { runJob } from '../../platform/jobs/client.ts';
import type { ActionRows } from '../../platform/react/actions.tsx';
import { copyDocument } from '../../platform/react/copy-document.ts';
import { copyLinkOrEmbedCode } from '../../platform/react/copy-link-or-embed-code.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import type { VersionStorage } from '../../platform/storage/version-storage.ts';
import { printPage } from './printing.ts';
import type { Services } from '../services.ts';
import { components, content, opensDialog } from './action-helpers.ts';
import { runTaskWithProgress } from '../../platform/react/long-task.ts';
import { downloadName } from '../../platform/export/download-name.ts';

const texts = localizedTexts({
  writing: 'Generating config files…',
  noBundle:
    'The config files could not be generated: {error}. The design is unchanged. Please report this.',
  noReview:
    'The design review could not be generated: {error}. The design is unchanged. Please report this.',
  mermaidCopied: 'Mermaid text copied.',
  mermaidRefused:
    'The browser blocked copying. Select the text in the Mermaid panel and copy it there.',
  notKept:
    'The zip was downloaded, but this version of the design could not be saved in the browser. Keep the zip: you will need it to plan later changes to the cluster.',
});

export const outputActions = ({ language, versions }: Services) =>
  ({
    present: {
      icon: Presentation,
      shortcuts: ['Shift+P'],
      needs: [components],
      run: opensDialog('present'),
    },
    'download-bundle': {
      icon: Download,
      shortcuts: ['Shift+E'],
      needs: [components],
      run: (workspace) => downloadBundle(workspace, versions),
    },
    'download-review': {
      icon: ClipboardCheck,
      needs: [components],
      run: (workspace) => downloadReview(workspace, language()),
    },
    'copy-document': {
      icon: FileText,
      needs: [components],
      run: (workspace) => copyDocument(workspace, language()),
    },
    print: {
      icon: Printer,
      shortcuts: ['Mod+P'],
      worksInText: true,
      needs: [content],
      run: printPage,
    },
    'copy-mermaid': {
      icon: ClipboardCopy,
      shortcuts: ['Shift+C'],
      needs: [components],
      run: copyMermaid,
    },
    'copy-share-link': {
      icon: Link,
      shortcuts: ['Shift+L'],
      needs: [content],
      run: (workspace) => copyLinkOrEmbedCode(workspace, 'link'),
    },
    export: { icon: ImageDown, needs: [content], run: opensDialog('export') },
  }) satisfies ActionRows;

/** Builds and downloads the chosen zip. Then saves the exported design as a version. */
function downloadBundle(
  { document, session, preferences }: Workspace,
  versions: VersionStorage,
): Promise<void> {
  const { language, notify, set } = session.getState();
  const { download } = preferences.getState();
  const { topology, designId } = document.getState();
  const input = { topology, language, download };
  return runTaskWithProgress(session, texts.writing, async (signal, onProgress) => {
    try {
      const { zip, ending } = await runJob('bundleZip', input, { signal, onProgress });
      const name = await downloadName(topology, language);
      saveFile(name + ending, zip, 'application/zip');
    } catch (error) {
      if (signal.aborted) return;
      notify('error', message(texts.noBundle, { error: String(error) }));
      set({ panel: 'files' });
      return;
    }
    await import('../../platform/storage/save-export-as-version.ts')
      .then(({ saveExportAsVersion }) => saveExportAsVersion(versions, designId, topology))
      .catch(() => notify('warning', message(texts.notKept)));
  });
}

async function downloadReview({ document, session }: Workspace, language: Language): Promise<void> {
  const { topology } = document.getState();
  try {
    const review = await runJob('review', { topology, language });
    const name = await downloadName(topology, language);
    saveFile(`${name}-review.md`, review, 'text/markdown');
  } catch (error) {
    session.getState().notify('error', message(texts.noReview, { error: String(error) }));
  }
}

async function copyMermaid(workspace: Workspace): Promise<void> {
  const { notify, set } = workspace.session.getState();
  const text = import('../../platform/drawing/mermaid-panel-state.ts').then(({ mermaidToCopy }) =>
    mermaidToCopy(workspace, 'design'),
  );
  try {
    await writeClipboard(text);
    notify('ok', message(texts.mermaidCopied));
  } catch {
    notify('warning', message(texts.mermaidRefused));
    set({ panel: 'mermaid' });
  }
}
