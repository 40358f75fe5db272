import { relativeUrl } from './relative-url.ts';
import { plainText } from './text.ts';

/** The start of a page. Without it, Hugo reads a shortcode in the first line as JSON. */
export function hugoFrontMatter(title: string): string {
  return `---\ntitle: ${JSON.stringify(plainText(title))}\n---\n`;
}

/**
 * Hugo's own shortcode for a picture. Only a backtick can end a value in backticks, and nothing in
 * it is replaced.
 */
export function hugoFigure(file: string, alternative: string): string {
  const text = plainText(alternative).replaceAll('`', "'");
  return `{{< figure src="${relativeUrl(file)}" alt=\`${text}\` >}}`;
}
