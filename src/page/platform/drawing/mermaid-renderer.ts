import { diagramLimits } from '../../../picture/mermaid/drawing.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import { maskEntityCodes } from '../../../picture/files/label-codes.ts';
import {
  mayWrapLabel,
  mermaidRenderConfig,
  type PaintTheme,
} from '../../../picture/files/mermaid-look.ts';
import { flattenMermaidSvg } from '../../../picture/files/flatten-mermaid-svg.ts';
import { withMermaid } from './mermaid-library.ts';

export type DiagramTheme = PaintTheme;

export type RenderedDiagram =
  | { readonly ok: true; readonly svg: string }
  | { readonly ok: false; readonly message: Message };

const texts = localizedTexts({
  tooLarge:
    'The diagram is too large to draw here ({count} characters, limit {limit}). You can still copy its text.',
  failed: 'Mermaid could not draw this diagram: {detail}',
});

const fontFamily = 'system-ui, "PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", sans-serif';

let pictures = 0;

/**
 * Draws Mermaid text as an SVG with real text. Errors are returned, not thrown. The same text and
 * theme always give the same SVG. It has no ids, so that a page can contain several.
 */
export async function renderDiagram(text: string, theme: DiagramTheme): Promise<RenderedDiagram> {
  if (text.length > diagramLimits.characters) {
    const data = { count: text.length, limit: diagramLimits.characters };
    return { ok: false, message: message(texts.tooLarge, data) };
  }
  // Use a new id for each drawing: Mermaid removes any element of the page with the same id.
  pictures += 1;
  const id = `quorate-drawing-${pictures}-`;
  try {
    const svg = await withMermaid(mermaidRenderConfig(fontFamily), async (mermaid) => {
      const result = await runWithoutWordBreaks(() => mermaid.render(id, maskEntityCodes(text)));
      return result.svg;
    });
    return { ok: true, svg: flattenMermaidSvg(svg, theme, fontFamily) };
  } catch (error) {
    const detail = error instanceof Error ? error.message : String(error);
    return {
      ok: false,
      message: message(texts.failed, { detail: detail.replace(/\s+/g, ' ').slice(0, 200) }),
    };
  }
}

/**
 * Runs `draw` with `getComputedTextLength` patched to return 0 for text that must not wrap, so that
 * Mermaid keeps words whole. Only Mermaid calls that method.
 */
async function runWithoutWordBreaks<T>(draw: () => Promise<T>): Promise<T> {
  const { prototype } = SVGTextContentElement;
  // oxlint-disable-next-line typescript/unbound-method -- called with its element below
  const measure = prototype.getComputedTextLength;
  prototype.getComputedTextLength = function (this: SVGTextContentElement): number {
    const breaks = mayWrapLabel(this.textContent, this.closest('.cluster-label') !== null);
    return breaks ? measure.call(this) : 0;
  };
  try {
    return await draw();
  } finally {
    prototype.getComputedTextLength = measure;
  }
}
