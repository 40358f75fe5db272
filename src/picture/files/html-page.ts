import { xmlText } from '../../format/xml.ts';
import {
  languageTags,
  renderMessage,
  type Language,
  type Message,
} from '../../design/model/message.ts';
import type { PictureTheme } from './doc-format.ts';
import type { PaintTheme } from './grounds.ts';

/** A content security policy that allows only inline styles. */
const policy = "default-src 'none'; style-src 'unsafe-inline'";
const inks: Readonly<Record<PaintTheme, string>> = { light: '#1b2140', dark: '#e8ebf7' };

export interface HtmlPage {
  readonly title: string;
  readonly language: Language;
  readonly theme: PictureTheme;
  readonly grounds: Readonly<Record<PaintTheme, string>>;
  readonly svg: string;
  /** Text below the picture, unless the picture contains it. */
  readonly caption?: string;
  /** The encoded design to embed in the page. */
  readonly carried?: string | undefined;
  readonly notes: readonly Message[];
}

/** A page with one picture, for people who only want to look at it. */
export function htmlPage(page: HtmlPage): string {
  const { title, language, theme, grounds, svg, caption, carried, notes } = page;
  const first: PaintTheme = theme === 'dark' ? 'dark' : 'light';
  const dark =
    theme === 'both'
      ? `@media (prefers-color-scheme: dark){body{background:${grounds.dark};color:${inks.dark}}}`
      : '';
  const items = notes.map((note) => `<li>${xmlText(renderMessage(note, language))}</li>`);
  return [
    '<!doctype html>',
    `<html lang="${languageTags[language]}">`,
    '<head>',
    '<meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    ...(carried === undefined ? [] : [`<meta name="quorate" content="${xmlText(carried)}">`]),
    `<title>${xmlText(title)}</title>`,
    `<style>body{margin:1.5rem;background:${grounds[first]};color:${inks[first]};font-family:system-ui,sans-serif}figure{margin:0}figure>svg{max-width:100%;height:auto}${dark}</style>`,
    '</head>',
    '<body>',
    '<figure>',
    svg.trimEnd(),
    ...(caption === undefined ? [] : [`<figcaption>${xmlText(caption)}</figcaption>`]),
    '</figure>',
    ...(items.length === 0 ? [] : ['<ul>', ...items, '</ul>']),
    '</body>',
    '</html>',
    '',
  ].join('\n');
}
