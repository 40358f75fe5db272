/**
 * One of several hosts that a single Mermaid shape represents. Texts up to 0.14 list them in comments:
 * `%% hosts of workers-2 in rack R1 hypervisor kvm3: w[01-30] gpu=10.0.0.9`
 */
export interface CountedHost {
  readonly name: string;
  readonly address?: string | undefined;
  /** The host's locations within the subgraph that contains the shape, the outermost first. */
  readonly places: readonly { readonly kind: string; readonly name: string }[];
}

const start = '%% hosts of ';
/** Limits the hosts that are read, so that a huge range cannot exhaust the memory. */
const mostHosts = 3_000;

function unescapeWord(word: string): string {
  return word.replace(/#(\d{1,7});/g, (all, code: string) =>
    Number(code) > 0x10_ff_ff ? all : String.fromCodePoint(Number(code)),
  );
}

const addToPaddedNumber = (first: string, by: number): string =>
  String(Number(first) + by).padStart(first.length, '0');

const isHostsComment = (line: string): boolean => line.trimStart().startsWith(start);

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

/** The DNS suffixes that the labels of a text omit, such as `.corp.example`, if comments state them. */
export function parseDnsSuffixComments(text: string): string[] {
  return text.split('\n').flatMap((line) => {
    const [before, ending = ''] = line.trim().split(endingsStart);
    return before === '%% ' && /^\.[\w.-]{1,253}$/.test(ending) ? ending : [];
  });
}
