/** A sanitised Mermaid text, as `sanitizeMermaidSource` returns it. */
export interface MermaidSource {
  readonly text: string;
  /** The original line number, from 1, of each line in {@link MermaidSource.text}. */
  readonly lines: readonly number[];
}

/**
 * Removes front matter, `%%{init: …}%%` directives, comments and empty lines. The first two could
 * relax Mermaid's security settings and limits. Mermaid would remove the others itself, but then
 * its line numbers would not match the original text. HTML tags in labels lose their attributes,
 * such as event handlers, because these have no visible content.
 */
export function sanitizeMermaidSource(original: string): MermaidSource {
  const all = withoutDirectives(original.replace(/\r\n?/g, '\n')).split('\n');
  const start = endOfFrontMatter(all);
  const kept = all
    // Trims line ends, because Mermaid rejects a trailing space on some lines.
    .map((text, index) => ({ text: text.trimEnd(), line: index + 1 }))
    .filter(({ text, line }) => line > start && text !== '' && !/^\s*%%/.test(text));
  return {
    text: blankHtmlAttributes(kept.map(({ text }) => text).join('\n')),
    lines: kept.map(({ line }) => line),
  };
}

/** Replaces the attributes of HTML tags by spaces, so that all text positions stay the same. */
function blankHtmlAttributes(text: string): string {
  return text.replace(/<(\/?[A-Za-z][^<>]*)>/g, (_, inside: string) => {
    const name = /^\/?[A-Za-z0-9]+/.exec(inside)?.[0] ?? '';
    return `<${name}${inside.slice(name.length).replace(/[^\n/]/g, ' ')}>`;
  });
}

/**
 * Removes `%%{…}%%` directives but keeps their line breaks. An unclosed directive becomes a
 * comment.
 */
function withoutDirectives(text: string): string {
  let result = '';
  let at = 0;
  for (let start = text.indexOf('%%{'); start >= 0; start = text.indexOf('%%{', at)) {
    const end = text.indexOf('}%%', start);
    if (end < 0) break;
    // The space prevents the text before and after the directive from forming a new one.
    result += `${text.slice(at, start)} ${text.slice(start, end).replace(/[^\n]/g, '')}`;
    at = end + 3;
  }
  return result + text.slice(at).replaceAll('%%{', '%% ');
}

/** Number of lines up to the end of the front matter, even if there are several in a row. */
function endOfFrontMatter(lines: readonly string[]): number {
  let end = 0;
  let opened = false;
  for (const [index, line] of lines.entries()) {
    const isRule = /^\s*-{3,}\s*$/.test(line);
    if (opened) {
      if (isRule) {
        opened = false;
        end = index + 1;
      }
    } else if (isRule) {
      opened = true;
    } else if (line.trim() !== '') {
      break;
    }
  }
  return end;
}

/** Returns the title from the front matter of a diagram, or undefined. */
export function diagramTitle(original: string): string | undefined {
  const lines = original.replace(/\r\n?/g, '\n').split('\n');
  const matter = lines.slice(0, endOfFrontMatter(lines));
  // A block in a list is indented as a whole.
  const indent = matter.at(-1)?.indexOf('-');
  for (const line of matter) {
    const title = /^title:\s*(\S.*)$/.exec(line.slice(indent).slice(0, 1_000))?.[1]?.trim();
    if (title !== undefined) return title.replace(/^(["'])(.*)\1$/, '$2').trim() || undefined;
  }
  return undefined;
}
