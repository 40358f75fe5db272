import { groupBy } from '../../../design/model/utils/group-by.ts';
import { ipFamily } from '../../../design/model/network/ip.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { ConfigNote, HostReference, FileLine } from '../facts.ts';

const texts = localizedTexts({
  twoAddresses: '“{name}” is {address} here, but {known} in {place}.',
  otherName:
    '{address} is named “{name}” here, but in {place} that name belongs to a different host. Quorate identifies the host by its address.',
});

/** One host, combined from all files. */
export interface KnownHost {
  /** The host's names as the files spell them, the most specific first. */
  readonly names: string[];
  readonly addresses: string[];
  /** The file lines that mention the host, in file order. */
  readonly places: FileLine[];
}

/** Formats a file and line as `haproxy.cfg:12`. */
export function formatFileLine({ file, line }: FileLine): string {
  return `${file}:${line}`;
}

/**
 * Merges the host references (clues) of all files into hosts. References that share an address or a
 * name mean the same host. But a shared name does not merge two hosts with different addresses,
 * because programs use the address.
 */
export class KnownHosts {
  readonly notes: ConfigNote[] = [];
  /** Hosts by address and by `nameKey`. */
  readonly #known = new Map<string, KnownHost>();
  /**
   * The hosts of references without a name or address, which can be matched only by object
   * identity.
   */
  readonly #nameless = new Map<HostReference, KnownHost>();
  readonly #joined = new Map<KnownHost, KnownHost>();

  readonly #shared: ReadonlySet<string>;
  readonly #sharing: (readonly [KnownHost, readonly string[]])[] = [];

  /** @param shared addresses that several hosts have, which must not be used to merge hosts */
  constructor(shared: ReadonlySet<string>) {
    this.#shared = shared;
  }

  /**
   * Returns the host that the reference `clue` means, and adds its names and addresses to that
   * host.
   */
  add(clue: HostReference, at: FileLine): KnownHost {
    const shared = clue.addresses.filter((address) => this.#shared.has(address));
    if (shared.length === 0 || clue.names.length === 0) return this.#addOrMerge(clue, at);
    const addresses = clue.addresses.filter((address) => !this.#shared.has(address));
    const machine = this.#addOrMerge({ names: clue.names, addresses }, at);
    this.#sharing.push([machine, shared]);
    return machine;
  }

  /** Gives a shared address to the hosts that have no other, so that a rule reports it. */
  keepSharedAddresses(): void {
    for (const [machine, shared] of this.#sharing) {
      const { addresses } = this.resolveMerged(machine);
      if (addresses.length === 0) addresses.push(...shared);
    }
  }

  #addOrMerge(clue: HostReference, at: FileLine): KnownHost {
    const byAddress = this.#findByKeys(clue.addresses);
    const byName = this.#findByKeys(clue.names.map(nameKey));
    const machine = byAddress ?? this.#nameless.get(clue) ?? byName ?? newKnownHost();
    if (clue.names.length + clue.addresses.length === 0) this.#nameless.set(clue, machine);
    const [known] = machine.places;
    if (known !== undefined && byName === machine)
      this.#noteAddressConflict(machine, clue, at, known);
    for (const key of clue.addresses) this.#addAlias(machine, key, machine.addresses, key);
    for (const name of clue.names) {
      const other = this.#findByKeys([nameKey(name)]);
      const [place] = other?.places ?? [];
      if (other !== undefined && other !== machine && place !== undefined) {
        if (other.addresses.length > 0 && machine.addresses.length > 0) {
          const data = { name, address: machine.addresses[0] ?? '', place: formatFileLine(place) };
          this.notes.push({ at, message: message(texts.otherName, data) });
          continue;
        }
      }
      this.#addAlias(machine, nameKey(name), machine.names, name);
    }
    machine.places.push(at);
    return machine;
  }

  /** Returns the host that `machine` was merged into, or `machine` itself. */
  resolveMerged(machine: KnownHost): KnownHost {
    const into = this.#joined.get(machine);
    return into === undefined ? machine : this.resolveMerged(into);
  }

  /** Returns the host with this address or name. */
  find(text: string): KnownHost | undefined {
    return this.#findByKeys([text, nameKey(text)]);
  }

  #findByKeys(keys: readonly string[]): KnownHost | undefined {
    for (const key of keys) {
      const found = this.#known.get(key);
      if (found !== undefined) return this.resolveMerged(found);
    }
    return undefined;
  }

  #addAlias(machine: KnownHost, key: string, list: string[], text: string): void {
    const before = this.#findByKeys([key]);
    if (before !== undefined && before !== machine) this.#mergeHosts(before, machine);
    this.#known.set(key, machine);
    if (!list.some((each) => each.toLowerCase() === text.toLowerCase())) list.push(text);
  }

  #mergeHosts(from: KnownHost, into: KnownHost): void {
    this.#joined.set(from, into);
    for (const key of ['names', 'addresses'] as const) {
      into[key].push(...from[key].filter((each) => !into[key].includes(each)));
    }
    into.places.unshift(...from.places);
  }

  /** Adds a note if one name has two addresses, because one of the files may be wrong. */
  #noteAddressConflict(
    machine: KnownHost,
    clue: HostReference,
    at: FileLine,
    place: FileLine,
  ): void {
    for (const address of clue.addresses) {
      const alike = machine.addresses.filter((each) => ipFamily(each) === ipFamily(address));
      const [known] = alike;
      if (known === undefined || alike.some((each) => clue.addresses.includes(each))) continue;
      const [name = ''] = machine.names;
      const data = { name, address, known, place: formatFileLine(place) };
      this.notes.push({
        at,
        message: message(texts.twoAddresses, data),
        doubt: ['conflict', name],
      });
      return;
    }
  }
}

type PlacedClue = readonly [HostReference, FileLine];

/**
 * Returns extra references that merge `cp1` with `cp1.example.com`. It skips a short name with
 * several domains, and a pair in which both names have an address.
 */
export function shortNameAliases(clues: readonly PlacedClue[]): PlacedClue[] {
  const named = clues.flatMap(([{ names, addresses }, at]) =>
    names.map((name) => ({ name: name.toLowerCase(), isPlaced: addresses.length > 0, at })),
  );
  return [...groupBy(named, ({ name }) => name.split('.')[0] ?? '')].flatMap(
    ([short, all]): PlacedClue[] => {
      const names = [...new Set(all.map(({ name }) => name))];
      const open = all.find(({ name }) => !all.some((each) => each.name === name && each.isPlaced));
      return names.length === 2 && names.includes(short) && open
        ? [[{ names, addresses: [] }, open.at]]
        : [];
    },
  );
}

function newKnownHost(): KnownHost {
  return { names: [], addresses: [], places: [] };
}

function nameKey(name: string): string {
  return `name ${name.toLowerCase()}`;
}
