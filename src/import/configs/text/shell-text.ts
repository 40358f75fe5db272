const hereDocument = /<<-?[ \t]*(["']?)([A-Za-z_]\w*)\1/;

/** Whether a text has a here-document, as in a script that writes config files. */
export function hasHeredoc(text: string): boolean {
  return hereDocument.test(text);
}

/**
 * Extracts the here-documents that `isWanted` accepts from a shell script, keeping their line
 * numbers. Simple variables of the script are expanded. A text without here-documents is returned
 * unchanged.
 */
export function extractYamlHeredocs(text: string, isWanted: (body: string) => boolean): string {
  if (!hereDocument.test(text)) return text;
  const variables = new Map<string, string>();
  const lines = text.split('\n');
  const kept: string[] = [];
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at] ?? '';
    const [, , end] = hereDocument.exec(line) ?? [];
    const length =
      end === undefined ? -1 : lines.slice(at + 1).findIndex((each) => each.trim() === end);
    if (length < 0) {
      recordAssignment(line, variables);
      kept.push('');
      continue;
    }
    const body = lines.slice(at + 1, at + 1 + length);
    const isKept = isWanted(body.join('\n'));
    kept.push(isKept ? '---' : '');
    kept.push(...body.map((each) => (isKept ? expandVariables(each, variables) : '')), '');
    at += length + 1;
  }
  return kept.join('\n');
}

/** Like {@link extractYamlHeredocs}, for formats other than YAML. Other texts are returned unchanged. */
export function extractConfigHeredocs(text: string, isWanted: (body: string) => boolean): string {
  const own = extractYamlHeredocs(text, isWanted).replace(/^---$/gm, '');
  return own.trim() === '' ? text : own;
}

/**
 * Whether the shell expands variables in `line` (1-based) of a here-document: the delimiter is
 * unquoted and `$` is not escaped.
 */
export function isExpandedByShell(script: string, line: number): boolean {
  const lines = script.split('\n', line);
  const [, quote] =
    hereDocument.exec(lines.findLast((each) => hereDocument.test(each)) ?? '') ?? [];
  return quote === '' && lines.at(-1)?.includes('\\$') === false;
}

/** Replaces the simple variables of a script. Line numbers do not change. */
export function expandScriptVariables(text: string): string {
  const variables = new Map<string, string>();
  return text
    .split('\n')
    .map((line) => {
      const whole = expandVariables(line, variables);
      recordAssignment(line, variables);
      return whole;
    })
    .join('\n');
}

/**
 * Stores an assignment in `variables` if it is alone on its line: `NAME=value`, `export
 * NAME="value"` or `NAMES=(one two)`.
 */
function recordAssignment(line: string, variables: Map<string, string>): void {
  const [, name, raw = ''] =
    /^\s*(?:export\s+|readonly\s+|local\s+)?([A-Za-z_]\w*)=(\([^()]*\)|"[^"]*"|'[^']*'|[^\s"'()]*)(?:\s+(?:#.*)?)?$/.exec(
      line,
    ) ?? [];
  if (name === undefined) return;
  const value = expandVariables(raw, variables);
  if (!value.startsWith('('))
    return void variables.set(name, value.replace(/^(["'])(.*)\1$/, '$2'));
  for (const [at, word] of (value.slice(1, -1).match(/"[^"]*"|'[^']*'|\S+/g) ?? []).entries()) {
    variables.set(`${name}[${at}]`, word.replace(/^(["'])(.*)\1$/, '$2'));
  }
}

/** Maximum length of a line. It stops variables that grow with each replacement. */
const longest = 10_000;

function expandVariables(text: string, variables: ReadonlyMap<string, string>): string {
  if (variables.size === 0 || text.length > longest) return text;
  const whole = text.replace(
    /\$(?:\{([A-Za-z_]\w*(?:\[\d+\])?)\}|([A-Za-z_]\w*))/g,
    (place, braced?: string, plain?: string) => variables.get(braced ?? plain ?? '') ?? place,
  );
  return whole.length > longest ? text : whole;
}
