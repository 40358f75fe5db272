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
import { fileSlug } from '../../../format/slug.ts';
import { localizedTexts, message, type Language } from '../../../design/model/message.ts';
import { writeClipboard } from '../../platform/clipboard.ts';
import { saveFile } from '../../platform/files.ts';
import { runJob } from '../../platform/jobs/client.ts';
import { pageAddress } from '../../platform/page-address.ts';
import type { ActionRows } from '../../platform/react/actions.tsx';
import { copyDocument } from '../../platform/react/copy-document.ts';
import { keepExport } from '../../platform/react/last-export.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import type { Services } from '../services.ts';
import { components, content, opens } from './action-helpers.ts';
import { runTask } from './long-task.ts';

const texts = localizedTexts({
  writing: 'Writing the config files…',
  noBundle:
    'The config files could not be written: {error}. The design is unchanged. Please report this.',
  noReview:
    'The design review could not be written: {error}. The design is unchanged. Please report this.',
  mermaidCopied: 'Mermaid text copied.',
  mermaidRefused:
    'The browser blocked copying. Select the text in the Mermaid panel and copy it there.',
  linkCopied:
    'Link copied ({length} characters). The link contains the whole design. Nothing is stored on a server.',
  linkLong:
    'Link copied ({length} characters). Some chat and mail programs cut links after 2,000. Test the link where you paste it, or send the topology file.',
});

export const outputActions = ({ language }: Services) =>
  ({
    present: {
      icon: Presentation,
      shortcuts: ['Shift+P'],
      needs: [components],
      run: opens('present'),
    },
    'download-bundle': {
      icon: Download,
      shortcuts: ['Shift+E'],
      needs: [components],
      run: (workspace) => downloadBundle(workspace, language()),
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
    // The browser opens its dialog, and `Printing` renders the page for it.
    print: { icon: Printer, shortcuts: ['Mod+P'], byBrowser: true, run: () => print() },
    'copy-mermaid': {
      icon: ClipboardCopy,
      shortcuts: ['Shift+C'],
      needs: [components],
      run: (workspace) => copyMermaid(workspace, language()),
    },
    'copy-share-link': {
      icon: Link,
      shortcuts: ['Shift+L'],
      needs: [content],
      run: copyShareLink,
    },
    export: { icon: ImageDown, needs: [content], run: opens('export') },
  }) satisfies ActionRows;

function downloadBundle({ document, session }: Workspace, language: Language): Promise<void> {
  const { topology, designId } = document.getState();
  const input = { topology, language };
  return runTask(session, texts.writing, async (signal, onProgress) => {
    try {
      const { zip, ...kept } = await runJob('bundleZip', input, { signal, onProgress });
      saveFile(`quorate-${fileSlug(topology.metadata.name, 'design')}.zip`, zip, 'application/zip');
      await keepExport({ designId, exportedAt: Date.now(), ...kept });
    } catch (error) {
      if (signal.aborted) return;
      session.getState().notify('error', message(texts.noBundle, { error: String(error) }));
      session.getState().set({ panel: 'files' });
    }
  });
}

async function downloadReview({ document, session }: Workspace, language: Language): Promise<void> {
  const { topology } = document.getState();
  try {
    const review = await runJob('review', { topology, language });
    const name = fileSlug(topology.metadata.name, 'design');
    saveFile(`${name}-review.md`, review, 'text/markdown');
  } catch (error) {
    session.getState().notify('error', message(texts.noReview, { error: String(error) }));
  }
}

async function copyMermaid(
  { document, session, preferences }: Workspace,
  reader: Language,
): Promise<void> {
  const { diagramView, notify, set } = session.getState();
  const file = import('../../platform/doc-file.ts').then(({ docFile }) =>
    docFile(document.getState().topology, diagramView, 'mermaid', {
      reader,
      carry: preferences.getState().carryDesign,
    }),
  );
  const copied = await tryToCopy(file.then(({ content }) => content.toString()));
  const { lacks } = await file;
  if (!copied) {
    notify('warning', message(texts.mermaidRefused));
    set({ panel: 'mermaid' });
    return;
  }
  notify('ok', message(texts.mermaidCopied));
  for (const lack of lacks) notify('warning', lack);
}

async function copyShareLink({ document, session }: Workspace): Promise<void> {
  const { notify, set } = session.getState();
  const made = import('../../../design/share/share-link.ts').then(({ shareLink }) =>
    shareLink(document.getState().topology, pageAddress()),
  );
  const url = made.then((link) => {
    if (!link.ok) throw new Error(link.reason);
    return link.url;
  });
  const copied = await tryToCopy(url);
  const link = await made;
  if (!link.ok || !copied) {
    // The dialog lets the user copy the link by hand, or explains why there is none.
    set({ dialog: { id: 'share' } });
    return;
  }
  const data = { length: link.url.length };
  if (link.long) notify('warning', message(texts.linkLong, data));
  else notify('ok', message(texts.linkCopied, data));
}

/** Copies a text. Returns false if the browser blocks it or there is no text. */
function tryToCopy(text: Promise<string>): Promise<boolean> {
  return writeClipboard(text).then(
    () => true,
    () => false,
  );
}
