import { singleLineSvgTag } from '../../format/svg-element.ts';
import { grounds, type PaintTheme } from './grounds.ts';

export interface SvgParts {
  /** The picture as drawn, in one theme or in both. Each element has its own line. */
  readonly drawn: Partial<Record<PaintTheme, string>>;
  readonly title: string;
  /** A sentence that describes the picture. Can be empty. */
  readonly description: string;
  /** The encoded design to embed in the SVG. */
  readonly carried?: string | undefined;
}

/**
 * Completes an SVG for saving. Adds the title, the description, a background on which its colours
 * are readable, and the design as metadata. With both themes, the reader's preference decides which
 * one is shown.
 */
export function finishSvg({ drawn, title, description, carried }: SvgParts): string {
  const theme: PaintTheme = drawn.light === undefined ? 'dark' : 'light';
  const [head = '', ...lines] = withBackground(drawn[theme] ?? '', theme);
  const second = theme === 'light' && drawn.dark !== undefined ? drawn.dark : undefined;
  const both =
    second === undefined
      ? { lines: [head, ...lines], styles: [] }
      : addDarkThemeClasses([head, ...lines], withBackground(second, 'dark'));
  const [first = '', ...rest] = both.lines;
  return [
    first.replace(/^<svg\b/, '<svg role="img"'),
    singleLineSvgTag('title', {}, title),
    ...(description === '' ? [] : [singleLineSvgTag('desc', {}, description)]),
    ...(carried === undefined ? [] : [singleLineSvgTag('metadata', {}, carried)]),
    ...both.styles,
    ...rest,
  ].join('\n');
}

/** Splits SVG markup into lines, and inserts a background rectangle after the opening tag. */
function withBackground(picture: string, theme: PaintTheme): string[] {
  const [head = '', ...lines] = picture.split('\n');
  const [x, y, width, height] = /\sviewBox="([^"]*)"/.exec(head)?.[1]?.split(/\s+/) ?? [];
  return [head, singleLineSvgTag('rect', { x, y, width, height, fill: grounds[theme] }), ...lines];
}

const colour = /\s(fill|stroke)="(#[\da-f]{3,8})"/g;

/**
 * Adds a CSS class to each element whose colour differs in the dark theme. The class name contains
 * the colour (`dark-fill-14171f`), so the rules of several pictures in one page cannot conflict.
 */
function addDarkThemeClasses(
  light: readonly string[],
  dark: readonly string[],
): { readonly lines: readonly string[]; readonly styles: readonly string[] } {
  const rules = new Map<string, string>();
  const lines = light.map((line, at) => {
    const before = new Map([...line.matchAll(colour)].map(([, name, value]) => [name, value]));
    const classes = [...(dark[at] ?? '').matchAll(colour)].flatMap(([, name = '', value = '']) => {
      if (before.get(name) === undefined || before.get(name) === value) return [];
      const className = `dark-${name}-${value.slice(1)}`;
      rules.set(className, `.${className}{${name}:${value}}`);
      return [className];
    });
    if (classes.length === 0) return line;
    return line.replace(/^<[a-z]+/, (start) => `${start} class="${classes.join(' ')}"`);
  });
  const sheet = ['<style>@media (prefers-color-scheme: dark){', ...rules.values(), '}</style>'];
  return { lines, styles: rules.size === 0 ? [] : sheet };
}
