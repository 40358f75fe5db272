import type { WrittenText } from '../../design/model/message.ts';

/**
 * The format of each file extension. Includes unsupported ones such as docx, so that they can be
 * refused.
 */
const formatsByExtension: ReadonlyMap<string, string> = new Map([
  ...'json yaml markdown sarif csv html svg png pdf drawio zip docx xlsx pptx xml jpg jpeg'
    .split(' ')
    .map((format) => [format, format] as const),
  ['yml', 'yaml'],
  ['md', 'markdown'],
  ['mdx', 'markdown'],
  ['mmd', 'mermaid'],
  ['adoc', 'asciidoc'],
]);

/** The format that the extension of a file names. A path that ends in a slash is a folder. */
export function outputFormatOfPath(path: string): string | undefined {
  return formatsByExtension.get(/\.(\w+)$/.exec(path)?.[1]?.toLowerCase() ?? '');
}

/** The kinds of `-o` output that `quorate export` and `quorate plan` accept. */
export const bundleOutputs: readonly WrittenText[] = ['zip', { en: 'a directory' }];
