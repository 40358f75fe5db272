import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import type mermaid from 'mermaid-11';

export interface MeasuredDiagram {
  readonly width: number;
  readonly height: number;
  /** Lines that pass through a shape, a title, or a frame in which they neither begin nor end. */
  readonly crossings: readonly string[];
  /** The centres of shapes and frames, by their ids in the text. */
  readonly centres: Readonly<Record<string, { readonly x: number; readonly y: number }>>;
  /** The lowest contrast of a label on its shape. */
  readonly contrast: number;
}

/**
 * Returns the script of a version of Mermaid, and downloads it if needed. These versions are no
 * dependencies, because each brings many packages.
 */
function mermaidScriptOf(version: string): string {
  const cwd = join(import.meta.dirname, '../../node_modules/.cache', `mermaid-${version}`);
  const script = 'package/dist/mermaid.min.js';
  if (!existsSync(join(cwd, script))) {
    mkdirSync(cwd, { recursive: true });
    const options = { cwd, timeout: 300_000 };
    execFileSync('npm', ['pack', '--loglevel=error', `mermaid@${version}`], options);
    execFileSync('tar', ['-xzf', `mermaid-${version}.tgz`, script], options);
  }
  return join(cwd, script);
}

/** Makes an empty page a site that runs a version of Mermaid with its default settings. */
export async function becomeMermaidSite(page: Page, version: string): Promise<void> {
  await page.setContent('<main></main>');
  await page.addScriptTag({ path: mermaidScriptOf(version) });
}

/** Draws a text into the page, and measures the picture. */
export function measureMermaid(
  page: Page,
  text: string,
  theme: 'default' | 'dark',
): Promise<MeasuredDiagram> {
  return page.evaluate(
    async ([source, look]) => {
      const library = Reflect.get(window, 'mermaid') as typeof mermaid;
      library.initialize({ startOnLoad: false, theme: look, flowchart: { useMaxWidth: false } });
      const main = document.querySelector('main')!;
      main.innerHTML = '';
      main.innerHTML = (await library.render('drawn', source)).svg;
      const all = (selector: string) => [...main.querySelectorAll<SVGGeometryElement>(selector)];
      const idOf = ({ id, dataset }: SVGElement) =>
        id.replace(/^drawn-/, '').replace(/^flowchart-(.*)-\d+$/, '$1') || (dataset['id'] ?? '');
      const outlineOf = (shape: Element) => shape.firstElementChild!.getBoundingClientRect();
      const boxes = [
        ...all('.node:not(.gap)').map((node) => ({
          id: idOf(node),
          box: node.getBoundingClientRect(),
        })),
        ...all('.cluster').flatMap((frame) => [
          { id: idOf(frame), box: outlineOf(frame) },
          ...[...frame.querySelectorAll('.cluster-label')].map((title) => ({
            id: `the title of ${idOf(frame)}`,
            box: title.getBoundingClientRect(),
          })),
        ]),
      ];
      const isIn = ({ x, y }: DOMPoint, { left, right, top, bottom }: DOMRect, margin: number) =>
        x > left - margin && x < right + margin && y > top - margin && y < bottom + margin;
      const crossings = all('path.flowchart-link, .edgePaths > path, g.flowchart-link > path')
        .filter(
          (line) =>
            !line.classList.contains('edge-thickness-invisible') &&
            getComputedStyle(line).stroke !== 'none',
        )
        .flatMap((line) => {
          const length = line.getTotalLength();
          const matrix = line.getScreenCTM()!;
          const steps = Math.ceil(length / 6);
          const points = Array.from({ length: steps + 1 }, (_, n) =>
            line.getPointAtLength((length * n) / steps).matrixTransform(matrix),
          );
          const ends = [points[0]!, points.at(-1)!];
          return boxes
            .filter(
              ({ id, box }) => id.startsWith('the title') || !ends.some((end) => isIn(end, box, 8)),
            )
            .filter(({ box }) => points.some((point) => isIn(point, box, -2)))
            .map(({ id }) => `${idOf(line)} crosses ${id}`);
        });
      const luminance = (colour: string) =>
        (colour.match(/[\d.]+/g) ?? []).slice(0, 3).reduce((sum, part, at) => {
          const value = Number(part) / 255;
          const linear = value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
          return sum + linear * [0.2126, 0.7152, 0.0722][at]!;
        }, 0.05);
      // The frame of the request path has no fill, so the site decides the contrast of its title.
      const contrasts = all('.node:not(.gap), .cluster:not(.route, .gap)').flatMap((shape) => {
        const label = shape.querySelector('text, span.nodeLabel');
        if (!label?.textContent.trim()) return [];
        const style = getComputedStyle(label);
        const ink = luminance(label instanceof SVGElement ? style.fill : style.webkitTextFillColor);
        const { x, y } = label.getBoundingClientRect();
        const frames = all('.cluster').filter((each) =>
          isIn(new DOMPoint(x, y), outlineOf(each), 0),
        );
        const fill = [shape, ...frames.toReversed()]
          .map((each) => getComputedStyle(each.querySelector('rect, path')!).fill)
          .find((each) => each !== 'none');
        // Without a fill behind it, the site's background could have any colour.
        const ground = fill === undefined ? ink : luminance(fill);
        return Math.max(ink / ground, ground / ink);
      });
      return {
        width: main.querySelector('svg')!.getBoundingClientRect().width,
        height: main.querySelector('svg')!.getBoundingClientRect().height,
        crossings,
        centres: Object.fromEntries(
          boxes.map(({ id, box }) => [id, { x: box.x + box.width / 2, y: box.y + box.height / 2 }]),
        ),
        contrast: Math.min(...contrasts),
      };
    },
    [text, theme] as const,
  );
}
