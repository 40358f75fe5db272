import { hostsOfPattern } from './host-pattern.ts';
import { FileNotes } from '../text/notes.ts';
import { readYamlFile, type ConfigValue } from '../text/yaml-file.ts';

export type Variables = ReadonlyMap<string, ConfigValue>;

export interface InventoryHost {
  readonly name: string;
  /** The line where the host is first mentioned. */
  readonly line: number;
  /** All groups that contain it, directly or through other groups. */
  readonly groups: ReadonlySet<string>;
  /** The effective variables: the host's override its groups', which override those of `all`. */
  readonly variables: Variables;
  readonly own: Variables;
}

export interface Inventory {
  readonly hosts: readonly InventoryHost[];
  /** Names of all groups, including empty ones. */
  readonly groups: readonly string[];
  /** The hosts of a group in Ansible's order: its own, then those of its children. */
  readonly hostsIn: (group: string) => string[];
  /** The variables of the group `all`. */
  readonly variables: Variables;
}

/** An inventory group as written in the file, before inheritance is resolved. */
interface Group {
  readonly hosts: Set<string>;
  readonly children: Set<string>;
  readonly variables: Map<string, ConfigValue>;
}

class Inventories {
  readonly groups = new Map<string, Group>();
  readonly hosts = new Map<string, { line: number; variables: Map<string, ConfigValue> }>();

  ensureGroup(name: string): Group {
    const known = this.groups.get(name);
    if (known !== undefined) return known;
    const group = { hosts: new Set<string>(), children: new Set<string>(), variables: new Map() };
    this.groups.set(name, group);
    return group;
  }

  addHosts(
    group: string,
    pattern: string,
    line: number,
    variables: readonly (readonly [string, ConfigValue])[],
  ): void {
    for (const name of hostsOfPattern(pattern)) {
      this.ensureGroup(group).hosts.add(name);
      const host = this.hosts.get(name) ?? { line, variables: new Map<string, ConfigValue>() };
      for (const [key, value] of variables) host.variables.set(key, value);
      this.hosts.set(name, host);
    }
  }

  /** Resolves the groups and variables of each host like Ansible. */
  resolve(): Inventory {
    const parents = new Map<string, string[]>();
    for (const [name, { children }] of this.groups) {
      for (const child of children) parents.set(child, [...(parents.get(child) ?? []), name]);
    }
    const all = this.groups.get('all')?.variables ?? new Map<string, ConfigValue>();
    const hosts = Array.from(this.hosts, ([name, { line, variables }]): InventoryHost => {
      const groups = new Set<string>();
      const pending = [...this.groups].flatMap(([group, has]) =>
        has.hosts.has(name) ? [group] : [],
      );
      for (let at = 0; at < pending.length; at += 1) {
        const group = pending[at] ?? '';
        if (groups.has(group)) continue;
        groups.add(group);
        pending.push(...(parents.get(group) ?? []));
      }
      // Variables of closer groups override those of more distant ones, so the distant ones come
      // first.
      const ofGroups = [...groups]
        .filter((group) => group !== 'all')
        .toReversed()
        .flatMap((group) => [...(this.groups.get(group)?.variables ?? [])]);
      const merged = new Map([...all, ...ofGroups, ...variables]);
      return { name, line, groups, variables: merged, own: variables };
    });
    const groups = [...this.groups.keys()];
    return { hosts, groups, hostsIn: (group) => this.#hostsIn(group), variables: all };
  }

  #hostsIn(group: string): string[] {
    const below = new Set([group]);
    for (const name of below) {
      for (const child of this.groups.get(name)?.children ?? []) below.add(child);
    }
    return [...new Set([...below].flatMap((name) => [...(this.groups.get(name)?.hosts ?? [])]))];
  }
}

/**
 * Maps a character to Unicode's private use area, or back, to hide it while a line is split into
 * words.
 */
const togglePrivateUseMask = (sign: string): string =>
  String.fromCharCode(sign.charCodeAt(0) ^ 0xe000);

const section = /^\[([^\]\s:]+)(?::(\w+))?\]\s*(?:[#;].*)?$/;

/** Parses an INI inventory. Undefined if the text is another kind of file with sections. */
export function parseIniInventory(text: string): Inventory | undefined {
  const found = new Inventories();
  let group = 'ungrouped';
  let kind = 'hosts';
  let sections = 0;
  // Masks spaces and quotes in `{{ … }}` and in placeholders such as `<your IP>`, so that each is
  // read as one word.
  const lines = text
    .replace(/\{\{[^{}\n]*\}\}|<[^\s<>][^<>\n]{0,40}>|(?<==)\[\w[\w ]{0,40}\]/g, (mark) =>
      mark.replace(/[ ="'#]/g, togglePrivateUseMask),
    )
    .split('\n');
  for (const [at, raw] of lines.entries()) {
    const line = raw.trim();
    if (line === '' || /^(?:[#;]|\{%|%\{)/.test(line)) continue;
    const [header, name, suffix = 'hosts'] = section.exec(line) ?? [];
    if (header !== undefined && name !== undefined) {
      [group, kind] = [name, suffix];
      found.ensureGroup(group);
      sections += 1;
    } else if (kind === 'vars') {
      const [, key, value = ''] = /^([A-Za-z_]\w*)\s*=\s*(\S.*)?$/.exec(line) ?? [];
      if (key !== undefined)
        found.ensureGroup(group).variables.set(key, parseIniValue(value, at + 1));
    } else {
      const words = line.match(/(?:[^\s"'#]|(?<=\S)#|"[^"]*"|'[^']*')+|#.*/g) ?? [];
      const [host = '', ...assignments] = words.filter((word) => !word.startsWith('#'));
      // Skips the rest of a wrapped host line. Ansible would read its first variable as a host
      // name.
      if (/^ansible_\w+=/.test(host)) continue;
      // A line like `key = value` outside a `:vars` section means that the file is not an
      // inventory.
      if (host.includes('=') || assignments.some((word) => !/^\w+=/.test(word))) return undefined;
      if (kind === 'children') {
        found.ensureGroup(group).children.add(host);
        found.ensureGroup(host);
      } else {
        const variables = assignments.map((word): [string, ConfigValue] => {
          const equals = word.indexOf('=');
          return [word.slice(0, equals), parseIniValue(word.slice(equals + 1), at + 1)];
        });
        found.addHosts(group, host, at + 1, variables);
      }
    }
  }
  return sections === 0 ? undefined : found.resolve();
}

/**
 * Parses the value of an INI variable. Ansible evaluates lists and dicts as Python, which is close
 * enough to read them as YAML.
 */
export function parseIniValue(raw: string, line: number): ConfigValue {
  const plain = raw
    .replace(/^(["'])(.*)\1(?:\s+[#;].*)?$/, '$2')
    .replace(/[\uE020-\uE03D]/g, togglePrivateUseMask)
    .trim();
  const parseAsYaml = (): ConfigValue | undefined => {
    const read = readYamlFile(plain, new FileNotes(''), line - 1);
    return read.ok ? read.documents[0] : undefined;
  };
  return {
    line,
    text: () => (plain === '' || plain.startsWith('{') ? undefined : plain),
    entries: () => (plain.startsWith('{') ? (parseAsYaml()?.entries() ?? []) : []),
    items: () => (plain.startsWith('[') ? parseAsYaml()?.items() : undefined),
    at: (...path) => (plain.startsWith('{') ? parseAsYaml()?.at(...path) : undefined),
    // Only Python literals are converted, so `True` is a boolean but `yes` stays a string.
    data: () =>
      /^(?:\[|\{(?![{%])|(?:\d+|True|False)$)/.test(plain) ? parseAsYaml()?.data() : plain,
  };
}

/**
 * Reads an inventory in YAML, or in the JSON that `ansible-inventory --list` prints. Undefined if
 * no part of the document is a group with hosts or children.
 */
export function yamlInventory(document: ConfigValue): Inventory | undefined {
  const found = new Inventories();
  const variablesOf = document.at('_meta', 'hostvars');
  const readGroup = (name: string, body: ConfigValue, depth: number): void => {
    const group = found.ensureGroup(name);
    for (const [key, value] of body.at('vars')?.entries() ?? []) group.variables.set(key, value);
    for (const [host, variables] of body.at('hosts')?.entries() ?? []) {
      found.addHosts(name, host, variables.line, variables.entries());
    }
    // The JSON form lists only host names, and has their variables in `_meta.hostvars`.
    for (const item of body.at('hosts')?.items() ?? []) {
      const host = item.text() ?? '';
      found.addHosts(name, host, item.line, variablesOf?.at(host)?.entries() ?? []);
    }
    for (const item of body.at('children')?.items() ?? []) {
      if (name !== 'all') group.children.add(item.text() ?? '');
    }
    for (const [child, inner] of body.at('children')?.entries() ?? []) {
      if (name !== 'all') group.children.add(child);
      if (depth < 20) readGroup(child, inner, depth + 1);
    }
  };
  for (const [name, body] of document.entries()) {
    const isGroup = ['hosts', 'children'].some((key) => {
      const held = body.at(key);
      const isListed = variablesOf !== undefined && held?.items() !== undefined;
      return isListed || (held?.entries() ?? []).length > 0;
    });
    if (isGroup || body.at('vars') !== undefined) readGroup(name, body, 0);
  }
  return found.hosts.size === 0 ? undefined : found.resolve();
}
