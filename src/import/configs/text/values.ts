import type { ConfigReader } from '../facts.ts';
import { hasPlaceholder } from './placeholder.ts';

const assignment = /^(?:export +)?([A-Za-z_]\w*)=("[^"]*"|'[^']*'|[^\s"'(]+)(?:\s+#.*)?$/;
const entry = /^([A-Za-z_]\w*): +("[^"]*"|'[^']*'|[^\s"'[{|>&*]\S*)(?:\s+#.*)?$/;
const ansibleFolders = /(?:^|[/\\])(?:group_vars|host_vars|vars|defaults)[/\\.]/;
/** `${NAME}`, `$NAME`, `{{ name }}`, `#NAME#` and `__NAME__`. */
const marks =
  /\$\{(\w+)\}|\$([A-Z]\w*)|\{\{ *(\w+) *\}\}|#([A-Z][A-Z\d_]{0,99})#|\b__([A-Z][A-Z\d_]{0,99})__/g;

/** Other scripts export only a few variables, such as PATH and KUBECONFIG. */
const enoughExports = 5;

/** The values that a file sets for others: `.env`, `env.sh`, or variables of Ansible. */
function valuesIn(text: string, file: string): (readonly [string, string])[] {
  const lines = text
    .split('\n', 2_000)
    .map((line) => line.trimEnd())
    .filter((line) => !/^\s*(?:#|$)/.test(line));
  const isAnsible = ansibleFolders.test(file);
  const found = lines.flatMap((line) => {
    const [, name, value = ''] = (isAnsible ? entry : assignment).exec(line) ?? [];
    return name === undefined ? [] : [[name, value.replace(/^(["'])(.*)\1$/, '$2')] as const];
  });
  const isInventory = /^\[\w+:vars\]/m.test(text);
  // A script with settings can also have lists and functions.
  const isSettings = lines.filter((line) => /^export +\w+=/.test(line)).length >= enoughExports;
  const isOfValues = isAnsible || isInventory || isSettings || found.length * 2 > lines.length;
  return isOfValues ? found : [];
}

/** A file that only sets variables. Without an address, it says nothing about a cluster. */
export const valuesReader: ConfigReader = {
  id: 'variables',
  name: 'variables',
  canRead: (text, file) =>
    valuesIn(text, file).some(([, value]) => /^\d{1,3}(?:\.\d{1,3}){3}\b/.test(value)),
  read: () => ({ ok: true, facts: [], notes: [] }),
};

/**
 * Replaces marks by the values that other files set. A variable with several values stays a mark,
 * because nobody knows which one applies.
 */
export function withValues<File extends { readonly file: string; readonly text: string }>(
  files: readonly File[],
): readonly File[] {
  const values = new Map<string, Set<string>>();
  for (const [name, value] of files.flatMap(({ text, file }) => valuesIn(text, file))) {
    values.set(name, (values.get(name) ?? new Set<string>()).add(value));
  }
  if (values.size === 0) return files;
  return files.map((given) => {
    // What a script sets itself comes first.
    const own = new Set(given.text.match(/\b\w+(?==)/g));
    const text = given.text.replace(marks, (mark, ...groups: unknown[]) => {
      const name = String(groups.find((group) => group !== undefined));
      const [value, other] = values.get(name) ?? [];
      const isSet = mark.startsWith('$') && own.has(name);
      const isPlain = value !== undefined && value.length <= 300 && !hasPlaceholder(value);
      return isPlain && other === undefined && !isSet ? value : mark;
    });
    return { ...given, text };
  });
}
