/** Which files `render` may replace, and of which it saves a copy. */
import { isPng, readPngDensity } from '../../format/png-text.ts';
import { scales } from '../../picture/files/doc-format.ts';
import { readChecksum } from './diagram-checksum.ts';
import { isSameContent, type OutputFile, type ReplaceRule } from './write-output.ts';

type Content = OutputFile['content'];

/**
 * The rule of `render -o`. It replaces only a single diagram from Quorate, so that the user's own
 * pictures and pages with other text are safe. Only a file with a valid checksum gets no copy.
 */
export const replaceDiagrams: ReplaceRule = {
  decide(existing, { content }) {
    const { state, rest } = readChecksum(existing);
    const isOwn = state === 'edited' || hasEmbeddedDesign(rest) || looksDrawnByQuorate(rest);
    const mayReplace =
      state === 'unedited' ||
      isSameDiagram(existing, content) ||
      (isOwn && isOnlyDiagram(rest, content));
    return mayReplace ? 'replace' : 'refuse';
  },
  refusal: { en: ' and {count|contains|contain} something other than a Quorate diagram' },
  stateOf({ content }, next) {
    if (losesDesign(content, next.content)) return 'has-design';
    const { state } = readChecksum(content);
    return state === 'unedited' || isSameDiagram(content, next.content) ? 'expendable' : state;
  },
};

/** The rule for a table as CSV, which has no checksum. Only its header identifies it. */
export const replaceCsvTables: ReplaceRule = {
  decide(existing, { content }) {
    const [before, after] = [existing, Buffer.from(content)].map(
      (each) =>
        textOf(each)
          .replace(/^\uFEFF/, '')
          .split('\n', 1)[0]!,
    );
    // Version 0.14 wrote the connections without their last four columns.
    const earlier = /^((?:[^,]+,){4,}[^,]+)(?:,[^,]+){4}$/.exec(after!)?.[1];
    return before === after || before === earlier ? 'replace' : 'refuse';
  },
  refusal: { en: ' and {count|has|have} different columns' },
};

/** The rule for the pictures of marked blocks, which `render --update` redraws in place. */
export const replaceBlockPictures: ReplaceRule = {
  ...replaceDiagrams,
  decide: (existing, { content }) => (isOnlyDiagram(existing, content) ? 'replace' : 'refuse'),
  remedy: { en: 'Rename your {count|file|files}' },
};

/** The rule for the pages of `render --update`. `losing` has those in which a block loses a design. */
export function replacePages(losing: readonly string[]): ReplaceRule {
  return {
    decide: () => 'replace',
    refusal: replaceDiagrams.refusal,
    stateOf: ({ path }) => (losing.includes(path) ? 'has-design' : 'expendable'),
  };
}

/** Whether only `before` includes a design, which can be the last copy of that design. */
export function losesDesign(before: Content, after: Content): boolean {
  return hasEmbeddedDesign(before) && !hasEmbeddedDesign(after);
}

export function hasEmbeddedDesign(content: Content): boolean {
  return /\bquorate\d+:[\w-]/.test(Buffer.from(content).toString('latin1'));
}

function isSameDiagram(one: Content, other: Content): boolean {
  return isSameContent(readChecksum(one).rest, readChecksum(other).rest);
}

const svgStart =
  '<svg (?:id="quorate-|role="img" xmlns="[^"]*" width=|xmlns="[^"]*" class="quorate")';

/** Files of one diagram, in a form that only Quorate writes. */
const ownForms: readonly RegExp[] = [
  // Pages that show a picture and nothing else.
  /^!\[[^\n]*\]\([^\s()]+\.svg\)\s*$/,
  /^\{\{< figure src="[^"\n]*\.svg" alt=`[^`\n]*` >\}\}\s*$/,
  /^image::[^\n[]+\.svg\["[^"\n]*"\]\s*$/,
  new RegExp(`^${svgStart}`),
  new RegExp(`^<!doctype html>\\n(?:.+\\n)*<body>\\n<figure>\\n${svgStart}`),
  // An unedited draw.io export. draw.io changes `host` when it saves, so edited files do not match.
  /^<mxfile host="Quorate">\n/,
];

/** Files of one diagram, from any author: Mermaid, alone and in a block of a page, and PDF. */
const commonForms: readonly RegExp[] = [
  /^(?:---\ntitle: .*\n---\n)?flowchart (?:LR|TD)\n/,
  /^(`{3,})mermaid\n(?:(?!\1).*\n)*\1\s*$/,
  /^\{\{< mermaid >\}\}\n(?:(?!\{\{<).*\n)*\{\{< \/mermaid >\}\}\s*$/,
  /^\[mermaid\]\n\.{4}\n(?:(?!\.{4}).*\n)*\.{4}\s*$/,
  /^%PDF-/,
];

/** The title of a page for Hugo or Antora. */
const pageTitle = /^(?:---\ntitle: ".*"\n---|= .*)\n\n/;

const textOf = (bytes: Uint8Array): string =>
  Buffer.from(bytes).toString().replaceAll('\r\n', '\n');

/**
 * Whether the existing file `bytes` is only a diagram. A page title is allowed if the new `content`
 * has the same one.
 */
function isOnlyDiagram(bytes: Uint8Array, content: Content): boolean {
  const title = typeof content === 'string' ? (pageTitle.exec(content)?.[0] ?? '') : '';
  const whole = textOf(bytes);
  // Strips the title and the comment lines with the embedded design.
  const text = (whole.startsWith(title) ? whole.slice(title.length) : whole).replace(
    /^(?:(?:<!-- |\/\/ )?quorate\d\S*|-->)\n/gm,
    '',
  );
  return isPng(bytes) || [...ownForms, ...commonForms].some((form) => form.test(text));
}

/**
 * Whether a diagram without a checksum, such as a download of the designer or redirected output, has
 * Quorate's traits: the title of a Mermaid text, the font of a PDF, or the density of a PNG.
 */
function looksDrawnByQuorate(bytes: Buffer): boolean {
  if (isPng(bytes)) return scales.some((scale) => readPngDensity(bytes) === scale);
  const text = textOf(bytes).replace(pageTitle, '');
  return /^accTitle: .* · |\/QUORAT\+/m.test(text) || ownForms.some((form) => form.test(text));
}
