import { describeCounts } from '../../mermaid/words.ts';
import { localizedTexts, message, renderMessage } from '../../../design/model/message.ts';
import { asciidocImage } from '../../../format/asciidoc.ts';
import { hugoFigure } from '../../../format/hugo.ts';
import { markdownImage } from '../../../format/markdown.ts';
import type { FormatId } from '../doc-format.ts';
import type { DrawnJob } from './prepare-picture-export.ts';

const texts = localizedTexts({ sentence: '{one}.' });

/** Formats of pages that link to the picture in a separate file. */
export const linkingFormats = [
  'markdown',
  'hugo',
  'asciidoc',
] as const satisfies readonly FormatId[];
export type LinkingFormat = (typeof linkingFormats)[number];

const writers: Readonly<Record<LinkingFormat, (file: string, alternative: string) => string>> = {
  markdown: markdownImage,
  hugo: hugoFigure,
  asciidoc: asciidocImage,
};

/**
 * The Markdown, Hugo or AsciiDoc line that embeds the picture, with its alternative text.
 * @param file path of the picture, relative to the page
 */
export function imageEmbedLine(
  format: LinkingFormat,
  {
    index,
    heading,
    verdict,
    language,
  }: Pick<DrawnJob, 'index' | 'heading' | 'verdict' | 'language'>,
  file: string,
): string {
  const counts = describeCounts(index, language);
  const sentence = (one: string): string =>
    renderMessage(message(texts.sentence, { one }), language);
  const parts = [sentence(heading), verdict, counts === '' ? '' : sentence(counts)];
  return `${writers[format](file, parts.filter((part) => part !== '').join(' '))}\n`;
}
