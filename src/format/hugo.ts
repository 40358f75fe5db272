import { relativeUrl } from './relative-url.ts';
import { plainText } from './text.ts';

/**
 * Front matter with the title. Without it, Hugo would read a shortcode in the first line as JSON
 * front matter.
 */
export function hugoFrontMatter(title: string): string {
  return `---\ntitle: ${JSON.stringify(plainText(title))}\n---\n`;
}

/**
 * Hugo's built-in `figure` shortcode. The alt text is a raw string in backticks, so only backticks
 * need replacing.
 */
export function hugoFigure(file: string, alternative: string): string {
  const text = plainText(alternative).replaceAll('`', "'");
  return `{{< figure src="${relativeUrl(file)}" alt=\`${text}\` >}}`;
}
