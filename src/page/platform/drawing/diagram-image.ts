import { message, type Localized, type Message } from '../../../design/model/message.ts';
import { svgSize } from '../../../picture/files/picture-size.ts';
import { drawMermaid } from '../../../picture/files/draw-mermaid.ts';
import type { PaintTheme } from '../../../picture/files/grounds.ts';
import { PictureError } from '../../../picture/files/painter.ts';
import { diagramLimits } from '../../../picture/mermaid/drawing.ts';

/** A picture that the browser has decoded and can show at once. */
export interface DiagramImage {
  /** Object URL. The caller must revoke it. */
  readonly url: string;
  readonly size: { readonly width: number; readonly height: number };
}

export type DrawnDiagram =
  | { readonly ok: true; readonly image: DiagramImage }
  | { readonly ok: false; readonly error: Message };

/** Message for a picture that the browser fails to draw. */
export const undrawable: Localized = { en: 'The browser could not show the picture: {detail}' };

const tooLarge: Localized = {
  en: 'The diagram is too large to draw here ({count} characters, limit {limit}). You can still copy its text.',
};

/**
 * Draws Mermaid text as an image, because an SVG image can neither run scripts nor style the page.
 */
export async function drawDiagramImage(text: string, theme: PaintTheme): Promise<DrawnDiagram> {
  if (text.length > diagramLimits.characters) {
    const data = { count: text.length, limit: diagramLimits.characters };
    return { ok: false, error: message(tooLarge, data) };
  }
  let svg: string;
  try {
    svg = await drawMermaid(text, theme);
  } catch (error) {
    if (error instanceof PictureError) return { ok: false, error: error.reason };
    throw error;
  }
  const size = svgSize(svg) ?? { width: 600, height: 400 };
  const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
  } catch (error) {
    URL.revokeObjectURL(url);
    const detail = error instanceof Error ? error.message : String(error);
    return { ok: false, error: message(undrawable, { detail }) };
  }
  return { ok: true, image: { url, size } };
}
