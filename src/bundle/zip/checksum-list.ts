/** `quorate-checksums.txt`, which the next export uses to find edited files. */
import { hashOfText } from '../../design/persistence/topology-hash.ts';
import type { BundleFile } from '../exporter.ts';

export const checksumListPath = 'quorate-checksums.txt';

const heading =
  '# Made by Quorate. The next export uses this list to find the files that you edit.';

/** The SHA-256 of a text with LF line ends, because Git for Windows changes line ends. */
export function checksumOfText(text: string): string {
  return hashOfText(text.replaceAll('\r\n', '\n'));
}

/**
 * Adds the list to the files of a bundle or plan.
 * @param unlisted the path of a file that is the user's work, although the export has it too
 */
export function withChecksumList(files: readonly BundleFile[], unlisted?: string): BundleFile[] {
  // Hashes each text once, because the longest scripts are the same on all hosts.
  const known = new Map<string, string>();
  const listed = files.filter(({ path }) => path !== unlisted);
  const lines = listed.map(({ path, content }) => {
    const checksum = known.get(content) ?? checksumOfText(content);
    known.set(content, checksum);
    return `${checksum}  ${path}\n`;
  });
  const content = `${heading}\n${lines.join('')}`;
  return [...files, { path: checksumListPath, content, mode: 0o644, syntax: 'text' }];
}

/** The checksums of a list, by the paths of their files. */
export function parseChecksumList(text: string): ReadonlyMap<string, string> {
  const lines = text.matchAll(/^([\da-f]{64}) {2}(.+)$/gm);
  return new Map(Array.from(lines, ([, checksum = '', path = '']) => [path, checksum]));
}
