import type { DocJob, PictureTheme } from './doc-format.ts';
import { drawMermaid } from './draw-mermaid.ts';
import { finishSvg } from './finish-svg.ts';
import type { PaintTheme } from './grounds.ts';

/** Draws the complete SVG of a job in `theme`, which overrides `job.theme`. */
export async function drawSvg(
  { diagram, title, carried }: DocJob,
  theme: PictureTheme,
): Promise<string> {
  const themes: readonly PaintTheme[] = theme === 'both' ? ['light', 'dark'] : [theme];
  const drawn: Partial<Record<PaintTheme, string>> = {};
  for (const each of themes) drawn[each] = await drawMermaid(diagram.text, each);
  return finishSvg({ drawn, title, description: diagram.description, carried: carried?.word });
}

/** Returns the theme for formats that have only one. `both` becomes light. */
export function lightOrDark(theme: PictureTheme): PaintTheme {
  return theme === 'dark' ? 'dark' : 'light';
}
