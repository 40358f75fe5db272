import { useState } from 'react';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { PictureError } from '../../../picture/files/painter.ts';
import { fileTypeOf, type FileFormat } from '../../../picture/files/registry.ts';
import type { PageDocFile } from '../export/doc-file.ts';
import { saveFile } from '../browser/files.ts';
import { copyPng } from '../browser/picture-clipboard.ts';
import { notifyCopyResult } from './copy-text.ts';
import { useWorkspace } from './workspace.tsx';
import { downloadName } from '../export/download-name.ts';

const texts = localizedTexts({
  copied: 'Copied.',
  pictureRefused:
    'The browser could not copy the picture. Copying requires HTTPS and clipboard access. Download the PNG instead.',
  failed: 'The file could not be created: {detail}. Try again, or choose SVG.',
});

/** Preferences that all formats share. */
interface FileChoices {
  /** Whether Quorate can open the file as a design. */
  readonly carry: boolean;
}

/** Creates an export file from `topology`, not from the picture on the page, which may be older. */
type MakeFile<Format> = (
  topology: Topology,
  format: Format,
  choices: FileChoices,
) => Promise<PageDocFile>;

export interface DocFiles<Format> {
  /** The format that is being created. */
  readonly busy: Format | null;
  /** Copies the PNG as a picture, for documents and chats. */
  readonly copyPicture: () => void;
  readonly download: (format: Format) => Promise<void>;
}

/**
 * Copies and downloads files for documents. Reports the result as a toast.
 * @param fileName without extension. By default, files are named after the open design
 */
export function usePictureExport<Format extends FileFormat>(
  makeFile: MakeFile<Format | 'png'>,
  fileName?: string,
): DocFiles<Format | 'png'> {
  const { document, session, preferences } = useWorkspace();
  const [busy, setBusy] = useState<Format | 'png' | null>(null);

  const createFile = async (format: Format | 'png'): Promise<PageDocFile | undefined> => {
    const { notify } = session.getState();
    const { includeDesign } = preferences.getState();
    setBusy(format);
    try {
      const { topology } = document.getState();
      const file = await makeFile(topology, format, { carry: includeDesign });
      for (const lack of file.lacks) notify('warning', lack);
      return file;
    } catch (error) {
      notify('error', exportErrorMessage(error));
      return undefined;
    } finally {
      setBusy(null);
    }
  };
  /**
   * Content for the clipboard. Throws if there is none, after `createFile` has shown the reason.
   */
  const contentOf = async (format: Format | 'png'): Promise<PageDocFile['content']> => {
    const file = await createFile(format);
    if (file === undefined) throw new Error('The picture could not be created');
    return file.content;
  };
  return {
    busy,
    copyPicture() {
      const made = contentOf('png');
      void notifyCopyResult(session.getState().notify, copyPng(made), {
        made,
        done: message(texts.copied),
        refused: message(texts.pictureRefused),
      });
    },
    async download(format) {
      const file = await createFile(format);
      if (file === undefined) return;
      const { extension, mediaType } = fileTypeOf(format);
      const name =
        fileName ?? (await downloadName(document.getState().topology, session.getState().language));
      saveFile(`${name}.${extension}`, file.content, mediaType);
    },
  };
}

function exportErrorMessage(error: unknown): Message {
  if (error instanceof PictureError) return error.reason;
  const detail = error instanceof Error ? error.message : String(error);
  return message(texts.failed, { detail: detail.replace(/\s+/g, ' ').slice(0, 200) });
}
