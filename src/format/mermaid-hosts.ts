/**
 * One of several hosts that a single Mermaid shape represents. A comment lists them: `%% hosts of
 * workers-2 in rack R1 hypervisor kvm3: w[01-30] gpu=10.0.0.9`
 */

export interface CountedHost {
  readonly name: string;
  readonly address?: string | undefined;
  /** The host's locations within the subgraph that contains the shape, the outermost first. */
  readonly places: readonly { readonly kind: string; readonly name: string }[];
}

const start = '%% hosts of ';
/** The lines are long, so that even full DNS names leave most of the text to the diagram. */
const lineWidth = 800;
/** Limits the hosts that are read, so that a huge range cannot exhaust the memory. */
const mostHosts = 3_000;

/**
 * Writes all but letters, digits and `._-` as Mermaid entities, because they could end a word or
 * begin a directive or tag.
 */
function escapeWord(text: string): string {
  return text.replace(/[^\p{L}\p{N}._-]/gu, (each) => `#${each.codePointAt(0) ?? 0};`);
}

function unescapeWord(word: string): string {
  return word.replace(/#(\d{1,7});/g, (all, code: string) =>
    Number(code) > 0x10_ff_ff ? all : String.fromCodePoint(Number(code)),
  );
}

const addToPaddedNumber = (first: string, by: number): string =>
  String(Number(first) + by).padStart(first.length, '0');

/**
 * One word per host, with three or more consecutive names compressed to a range such as `w[01-30]`.
 */
function compressHostRanges(hosts: readonly CountedHost[]): string[] {
  const words: string[] = [];
  for (let at = 0; at < hosts.length;) {
    const { name, address } = hosts[at]!;
    const runs = Array.from(name.matchAll(/\d{1,9}/g), ({ 0: first, index }) => {
      const [head, tail] = [name.slice(0, index), name.slice(index + first.length)];
      const continuesRange = (n: number, host = hosts[at + n]): boolean =>
        host?.name === head + addToPaddedNumber(first, n) + tail && host.address === undefined;
      let length = 0;
      while (continuesRange(length)) length += 1;
      return {
        length,
        word: `${escapeWord(head)}[${first}-${addToPaddedNumber(first, length - 1)}]${escapeWord(tail)}`,
      };
    });
    const run = runs.find(({ length }) => length > 2);
    const end = address === undefined ? '' : `=${address.split(':').map(escapeWord).join(':')}`;
    words.push(run?.word ?? escapeWord(name) + end);
    at += run?.length ?? 1;
  }
  return words;
}

/**
 * Prints the `%% hosts of` comments for one shape.
 * @param id the shape's id as printed
 */
export function printHostListComments(id: string, hosts: readonly CountedHost[]): string[] {
  const groups = new Map<string, CountedHost[]>();
  for (const host of hosts) {
    const places = host.places.flatMap(({ kind, name }) => [kind, name]).map(escapeWord);
    const head = `${start}${id}${places.length > 0 ? ' in ' : ''}${places.join(' ')}:`;
    if (groups.get(head)?.push(host) === undefined) groups.set(head, [host]);
  }
  return [...groups].flatMap(([head, own]) => {
    const lines: string[] = [];
    for (const word of compressHostRanges(own)) {
      const hasRoom = (lines.at(-1)?.length ?? lineWidth) + word.length < lineWidth;
      lines.push(`${hasRoom ? lines.pop() : ''} ${word}`);
    }
    return lines.map((line) => head + line);
  });
}

const isHostsComment = (line: string): boolean => line.trimStart().startsWith(start);

export function stripHostListComments(text: string): string {
  return text
    .split('\n')
    .filter((line) => !isHostsComment(line))
    .join('\n');
}

/** The hosts that the comments of a text list, by the id of their shape. */
export function parseHostListComments(text: string): ReadonlyMap<string, readonly CountedHost[]> {
  const found = new Map<string, CountedHost[]>();
  let room = mostHosts;
  for (const line of text.split('\n').filter(isHostsComment)) {
    const [head = '', ...rest] = line.trim().slice(start.length).split(':');
    const [id = '', , ...words] = head.split(/\s+/, 26).map(unescapeWord);
    const places = words.flatMap((name, at) =>
      at % 2 === 1 ? { kind: words[at - 1]!, name } : [],
    );
    const hosts = found.get(id) ?? [];
    for (const word of rest.join(':').match(/\S+/g) ?? []) {
      const [names = '', address] = word.slice(0, 2_000).split('=');
      const [range, first = '', last = ''] = /\[(\d{1,10})-(\d{1,10})\]/.exec(names) ?? [];
      for (let n = 0; n <= Number(last) - Number(first) && room > 0; n += 1) {
        const name =
          range === undefined ? names : names.replace(range, addToPaddedNumber(first, n));
        hosts.push({ name: unescapeWord(name), address: address && unescapeWord(address), places });
        found.set(id, hosts);
        room -= 1;
      }
    }
  }
  return found;
}

const endingsStart = 'Host names end with ';

/** The comment text that records the DNS suffixes omitted from labels, such as `.corp.example`. */
export function printDnsSuffixComment(endings: readonly string[]): string {
  return endings.map((ending) => endingsStart + ending).join('\n');
}

/** Reads the DNS suffixes back from the comments of {@link printDnsSuffixComment}. */
export function parseDnsSuffixComments(text: string): string[] {
  return text.split('\n').flatMap((line) => {
    const [before, ending = ''] = line.trim().split(endingsStart);
    return before === '%% ' && /^\.[\w.-]{1,253}$/.test(ending) ? ending : [];
  });
}
