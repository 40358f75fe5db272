import { message } from '../../../design/model/message.ts';
import { drawMermaid } from '../../../picture/files/draw-mermaid.ts';
import { grounds } from '../../../picture/files/grounds.ts';
import { saveFile } from '../../platform/browser/files.ts';
import { undrawable } from '../../platform/drawing/diagram-image.ts';
import { svgToPng } from '../../platform/drawing/svg-to-png.ts';
import { downloadName } from '../../platform/export/download-name.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import type { PictureSource } from './use-rendered-mermaid.ts';

/** Saves a diagram as a PNG for documents that cannot draw Mermaid. It is light, as paper is. */
export async function downloadDiagram(
  { document, session }: Workspace,
  { title, text }: PictureSource,
): Promise<void> {
  const { language, notify } = session.getState();
  try {
    const made = await svgToPng(await drawMermaid(text, 'light'), grounds.light);
    if (!made.ok) return notify('error', made.message);
    const name = await downloadName(document.getState().topology, language);
    saveFile(`${name}-${title.toLowerCase().replaceAll(' ', '-')}.png`, made.png, 'image/png');
    for (const note of made.notes) notify('warning', note);
  } catch (error) {
    notify('error', message(undrawable, { detail: String(error) }));
  }
}
