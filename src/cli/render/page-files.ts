import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, parse, relative, resolve, sep } from 'node:path';
import { asciidocTitle } from '../../format/asciidoc.ts';
import { hugoFrontMatter } from '../../format/hugo.ts';
import type { FormatId } from '../../picture/files/doc-format.ts';
import type { FileFormat } from '../../picture/files/registry.ts';

/** Whether a page is MDX, which has no HTML comments. */
export function isMdx(page: string | undefined): boolean {
  return page !== undefined && /\.mdx$/i.test(page);
}

/**
 * The format in which to write a Mermaid block. Hugo gets a Markdown fence, because the `mermaid`
 * shortcode breaks sites whose theme lacks it.
 */
export function mermaidBlockFormat(format: FormatId): FormatId {
  return format === 'hugo' ? 'markdown' : format;
}

/**
 * Turns the fragment `piece` into a whole page by adding the title that Hugo and Antora require.
 */
export function withPageTitle(
  format: FileFormat,
  page: string,
  title: string,
  piece: string,
): string {
  if (format === 'hugo') return `${hugoFrontMatter(title)}\n${piece}`;
  return format === 'asciidoc' && antoraPagesFolder(page) !== undefined
    ? `${asciidocTitle(title)}\n\n${piece}`
    : piece;
}

/** The path at which to save a page's picture, and the link to it from the page. */
export function picturePathAndLink(
  format: FileFormat,
  page: string,
): { readonly path: string; readonly link: string } {
  const { dir, name } = parse(page);
  const pages = format === 'asciidoc' ? antoraPagesFolder(page) : undefined;
  if (pages === undefined) {
    // Avoids characters that AsciiDoc cannot escape for both browsers and PDF converters.
    const isUnsafe = format === 'asciidoc' && /[[\]{}:#?%&<>"]|^\s|\s\s/.test(name);
    const path = join(dir, `${isUnsafe ? urlSafeName(name) : name}.svg`);
    return { path, link: relativePictureUrl(format, page, path) };
  }
  // Antora reads the link as a resource id and not as a URL, so its parts must need no escaping.
  const parts = [
    ...relative(pages, resolve(dir))
      .split(sep)
      .filter((part) => part !== ''),
    name,
  ];
  const link = `${parts.map(urlSafeName).join('/')}.svg`;
  return { path: join(dir, relative(resolve(dir), pages), '..', 'images', link), link };
}

/**
 * Removes the characters that would need escaping, and then appends a hash to keep different names
 * distinct.
 */
function urlSafeName(name: string): string {
  if (/^[\w.-]+$/.test(name)) return name;
  const kept = name.replace(/[^\w.-]+/g, '') || 'page';
  return `${kept}-${createHash('sha256').update(name).digest('hex').slice(0, 6)}`;
}

/** Returns the path from a page to the picture next to it. */
export function relativePictureUrl(format: FileFormat, page: string, picture: string): string {
  const name = basename(picture);
  return format === 'hugo' ? `${urlToSourceFolder(page, readHugoConfig(page))}${name}` : name;
}

/**
 * Whether a Markdown page is in a Hugo site that publishes it away from the files next to it. Its
 * picture then needs Hugo's shortcode, because some themes change the paths of Markdown pictures.
 */
export function needsHugoLink(page: string): boolean {
  const settings = /\.(?:md|markdown)$/i.test(page) ? readHugoConfig(page) : undefined;
  return settings !== undefined && urlToSourceFolder(page, settings) !== '';
}

/**
 * The relative URL from a published Hugo page to the files next to its source. Hugo publishes
 * `a/b.md` as `a/b/`. With `uglyURLs`, both `a/b.md` and `a/b/index.md` become `a/b.html`.
 */
function urlToSourceFolder(page: string, settings = ''): string {
  const name = basename(page);
  if (!/^[ \t]*"?uglyURLs"? ?[=:] ?true/im.test(settings))
    return /^_?index\./.test(name) ? '' : '../';
  const folder = basename(dirname(resolve(page)));
  const isBundle = name.startsWith('index.') && folder !== 'content';
  return isBundle ? `${folder.toLowerCase().replaceAll(' ', '-')}/` : '';
}

const hugoFiles = ['.', 'config/_default'].flatMap((folder) =>
  ['hugo', 'config'].flatMap((name) =>
    ['toml', 'yaml', 'yml', 'json'].map((extension) => join(folder, `${name}.${extension}`)),
  ),
);

/** The text of the config file of the Hugo site that has the page in its folder `content`. */
function readHugoConfig(page: string): string | undefined {
  for (let folder = dirname(resolve(page)); folder !== dirname(folder); folder = dirname(folder)) {
    if (basename(folder) !== 'content') continue;
    const file = hugoFiles.map((name) => join(dirname(folder), name)).find(existsSync);
    if (file === undefined) continue;
    const text = readFileSync(file, 'utf8');
    // Ignores a config with `base_url`. It marks a Zola site, which has the same layout but not
    // Hugo's shortcodes.
    return /^base_url\b/m.test(text) ? undefined : text;
  }
  return undefined;
}

/** The folder `modules/NAME/pages` of an Antora component that has the page. */
function antoraPagesFolder(page: string): string | undefined {
  for (let folder = dirname(resolve(page)); folder !== dirname(folder); folder = dirname(folder)) {
    const modules = dirname(dirname(folder));
    const fits = basename(folder) === 'pages' && basename(modules) === 'modules';
    if (fits && existsSync(join(modules, '..', 'antora.yml'))) return folder;
  }
  return undefined;
}
