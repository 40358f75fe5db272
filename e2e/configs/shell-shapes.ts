/**
 * The lines of shell code as far as they matter to shellcheck: without comments and quoted
 * here-documents, and with `0` for each list of numbers, addresses, hashes or numbered names.
 */
const shapeOf = (code: string): string[] =>
  code
    .replaceAll(/<<'(\w+)'(.*)\n[^]*?^\1$/gm, '<<$2')
    .replaceAll(/^ *#(?!!| shellcheck).*/gm, '')
    .replaceAll(/[\w.:@,/-]+/g, (word) => (/\d/.test(word) ? '0' : word))
    .replaceAll(/0(?: 0)+/g, '0')
    .split('\n');

/**
 * Returns a filter that passes only code with a line of a shape that it has not seen. shellcheck
 * reads about 40 kB in a second, and the scripts of different designs are much alike.
 */
export function newShapeFilter(): (code: string) => boolean {
  const known = new Set<string>();
  return (code) => {
    const before = known.size;
    for (const line of shapeOf(code)) known.add(line);
    return known.size > before;
  };
}
