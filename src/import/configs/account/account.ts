import { cidrContains, ipFamily } from '../../../design/model/ip.ts';
import type { LeftOut } from '../../../design/model/left-out.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { memoizeWeak } from '../../../design/model/memoize.ts';
import { hasAddress } from '../../../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { ImportedDesign } from '../../importer.ts';
import { withLeftOut } from '../../left-out.ts';
import type { Fact, GivenConfig, HostReference } from '../facts.ts';
import type { ReadSource } from '../read-sources.ts';
import {
  addressesIn,
  isOfOtherProgram,
  numberedNamesIn,
  statedLines,
  apiPortsIn,
  type AddressUse,
} from './mentions.ts';
import { clientsOfOneMaster, isAside, unreadFiles, unreadPages } from './unread-files.ts';

const skippedFiles: Localized = {
  en: 'Skipped, because these are not known config files: {list}.',
};

const mostListed = 12;

/** A project is accounted for once for each of its inventories. */
const mentionsOf = memoizeWeak(({ text }: GivenConfig) => {
  const lines = statedLines(text);
  // Quorate's firewall rules for two families list each host twice.
  const isTwice = /^table inet k8s_ha_/m.test(text) && text.includes('type ipv4_addr');
  const addresses = addressesIn(lines).filter(({ address }) => !(isTwice && address.includes(':')));
  return { lines, addresses };
});

/** What one design was made of. */
export interface MadeDesign {
  readonly design: ImportedDesign;
  readonly sources: readonly ReadSource[];
}

/**
 * Accounts for the input: an address, host name or file that may matter is in one of the designs, or
 * makes the design incomplete. A note names the other files. Nothing else changes.
 */
export class Account {
  readonly #files: readonly GivenConfig[];
  readonly #sources: readonly ReadSource[];
  readonly #lines: ReadonlyMap<string, readonly string[]>;
  readonly #addresses: readonly {
    readonly file: string;
    readonly line: number;
    readonly address: string;
    readonly use: AddressUse | undefined;
  }[];
  readonly #names: ReadonlySet<string>;
  readonly #readers: ReadonlyMap<string, string>;

  /** @param sources what the readers made of the files, also outside any design */
  constructor(
    files: readonly GivenConfig[],
    sources: readonly ReadSource[],
    designs: readonly ImportedDesign[],
  ) {
    this.#files = files;
    this.#sources = sources;
    this.#lines = new Map(files.map((given) => [given.file, mentionsOf(given).lines]));
    this.#readers = new Map(sources.map(({ file, reader }) => [file, reader]));
    const used = new Set([
      ...designs.flatMap(({ topology }) => accountedIn(topology)),
      ...sources.flatMap(({ facts }) =>
        facts.flatMap((fact) => ('explained' in fact && fact.explained) || []),
      ),
    ]);
    const inner = designs.flatMap(({ topology: { cluster } }) => [
      ...cluster.podSubnets,
      ...cluster.serviceSubnets,
    ]);
    const isInner = (address: string): boolean =>
      /^10\.(?:96|43|233|254)\.0\.\d{1,2}$/.test(address) ||
      inner.some((network) => cidrContains(network, address));
    const near = new Set([...used].map(networkOf));
    this.#addresses = files.flatMap((given) =>
      mentionsOf(given)
        .addresses.filter(({ address }) => !used.has(address))
        .filter(({ address }) => near.has(networkOf(address)) || !isInner(address))
        .map((each) => ({ ...each, file: given.file })),
    );
    this.#names = new Set(
      [
        ...sources.flatMap(({ facts }) => facts.flatMap(namesInFact)),
        ...designs.flatMap(({ topology }) => topology.hosts.map(({ name }) => name)),
      ].map(shortName),
    );
  }

  of({ design, sources }: MadeDesign): ImportedDesign {
    const own = new Set(sources.flatMap(({ file, facts }) => (facts.length > 0 ? [file] : [])));
    const ofOthers = (file: string): boolean =>
      !own.has(file) && this.#sources.some((each) => each.file === file && each.facts.length > 0);
    const addresses = this.#missingAddresses(design, sources, own);
    const leftOut = [
      ...unreadFiles(this.#files, this.#sources, sources),
      ...this.#files.flatMap(({ file, leftOut: parts = [] }) => (ofOthers(file) ? [] : parts)),
      ...addresses,
      ...this.#missingNames(sources, own, addresses),
      ...this.#missingPorts(design.topology, own),
      ...clientsOfOneMaster(this.#files, design.topology),
      ...unreadPages(this.#files, sources, design.topology),
    ];
    const listed = new Set(
      leftOut.flatMap(({ about, place }) => about ?? place.replace(/:\d{1,9}$/, '')),
    );
    const skipped = this.#files
      .filter(({ file, isEnv }) => !isEnv && !this.#readers.has(file) && !listed.has(file))
      .map(({ file }) => file);
    const rest = skipped.length - mostListed;
    const list = rest > 0 ? [...skipped.slice(0, mostListed), `+${rest}`] : skipped;
    return {
      ...design,
      topology: withLeftOut(withoutFoundHosts(design.topology, addresses), leftOut),
      notes: [...design.notes, ...(list.length > 0 ? [message(skippedFiles, { list })] : [])],
    };
  }

  #missingAddresses(
    { topology, notes }: ImportedDesign,
    sources: readonly ReadSource[],
    own: ReadonlySet<string>,
  ): LeftOut[] {
    const placed = addressesOf(topology);
    const networks = new Set(placed.map(networkOf));
    const lacking = lackingUses(topology);
    // A note that names an address says why the design lacks it.
    const explained = new Set(
      addressesIn(notes.map(({ data }) => JSON.stringify(data ?? ''))).map(
        ({ address }) => address,
      ),
    );
    const gaps: DesignGaps = {
      hasNoAddresses: placed.length === 0,
      lacksBalancer: lacking.has('load-balancer'),
      isOnlyFromAsides: sources.every(({ file, facts }) => facts.length === 0 || isAside(file)),
      hasListOfNodes: sources.some(
        ({ reader, facts }) => facts.length > 0 && ['ansible', 'kubectl'].includes(reader),
      ),
    };
    const found = new Map<string, LeftOut>();
    for (const { address, file, line, use } of this.#addresses) {
      if (found.has(address) || use === 'other' || isOfOtherProgram(file)) continue;
      const unused: UnusedAddress = {
        use,
        isNear: networks.has(networkOf(address)),
        fillsGap: use !== undefined && lacking.has(use),
        isExplained: explained.has(address),
        isInAside:
          isAside(file) ||
          (!this.#readers.has(file) && this.#lines.get(file)?.includes('kind: ConfigMap') === true),
        isInUsedFile: own.has(file),
        isInHostList: ['ansible', 'table'].includes(this.#readers.get(file) ?? ''),
        isNumberedWorker: numberedWorker.test(this.#lines.get(file)?.[line - 1] ?? ''),
      };
      if (mayBeMissing(unused, gaps))
        found.set(address, { kind: 'address', place: `${file}:${line}`, about: address });
    }
    return [...found.values()];
  }

  /** Ports that a variable gives to the API or its load balancer, and that no design has. */
  #missingPorts(topology: Topology, own: ReadonlySet<string>): LeftOut[] {
    // The port that a reader took from a config outranks any variable.
    const isStated = this.#sources.some(
      ({ file, facts }) => own.has(file) && facts.some(statesPort),
    );
    if (isStated) return [];
    const used = new Set([
      topology.cluster.apiServerPort,
      ...[...topology.components, ...topology.endpoints].map((each) => each['port']),
    ]);
    return [...this.#lines].flatMap(([file, lines]) =>
      (isAside(file) && !own.has(file)) || isOfOtherProgram(file)
        ? []
        : apiPortsIn(lines).flatMap(({ port, line }): LeftOut[] =>
            used.has(port) ? [] : [{ kind: 'port', place: `${file}:${line}`, about: String(port) }],
          ),
    );
  }

  /** Names that differ only by their number from those of hosts, such as a third master. */
  #missingNames(
    sources: readonly ReadSource[],
    own: ReadonlySet<string>,
    addresses: readonly LeftOut[],
  ): LeftOut[] {
    const stems = new Set(
      sources
        .flatMap(({ facts }) =>
          facts.flatMap((fact) => (fact.kind === 'machine' ? fact.machine.names : [])),
        )
        .map((name) => stemOf(shortName(name)))
        // `etcd3` is also the name of a storage backend, and `m5` that of a kind of cloud instance.
        .filter((stem) => /[a-z]{3}/.test(stem) && stem !== 'etcd#'),
    );
    const named = new Set(addresses.map(({ place }) => place));
    const found = new Map<string, LeftOut>();
    for (const [file, lines] of stems.size === 0 ? [] : this.#lines) {
      if ((isAside(file) && !own.has(file)) || isOfOtherProgram(file)) continue;
      for (const [name, line] of numberedNamesIn(lines)) {
        const place = `${file}:${line}`;
        if (this.#names.has(name) || !stems.has(stemOf(name)) || found.has(name)) continue;
        if (!named.has(place)) found.set(name, { kind: 'host', place, about: name });
      }
    }
    return [...found.values()];
  }
}

const numberedWorker = /(?:worker|node|minion|agent)[-_ ]?\d/i;

/** An address that a file has and the design does not. */
interface UnusedAddress {
  /** What the words around it say that it is for. */
  readonly use: AddressUse | undefined;
  /** It is in the /24 or /64 of an address of the design. */
  readonly isNear: boolean;
  /** The design lacks an address for this use. */
  readonly fillsGap: boolean;
  /** A note of the import names it. */
  readonly isExplained: boolean;
  /** Its file is a page, an example, a test or a saved copy. */
  readonly isInAside: boolean;
  /** Its file gave facts to the design. */
  readonly isInUsedFile: boolean;
  /** Its file is an inventory or a table. */
  readonly isInHostList: boolean;
  /** Its line has a name such as `worker-2`. */
  readonly isNumberedWorker: boolean;
}

/** What the design may still need from the files. */
interface DesignGaps {
  readonly hasNoAddresses: boolean;
  readonly lacksBalancer: boolean;
  /** All its facts come from pages and examples. */
  readonly isOnlyFromAsides: boolean;
  /** An inventory or `kubectl` gave its nodes. */
  readonly hasListOfNodes: boolean;
}

/** Whether an unused address makes the design incomplete. */
function mayBeMissing(address: UnusedAddress, design: DesignGaps): boolean {
  if (isExplainedSecondVip(address)) return false;
  if (address.isInAside && !address.isInUsedFile) return fillsGapFromAside(address, design);
  if (address.use === undefined) return mayBeUnlabelledHost(address, design);
  // `master4: 10.0.0.14` next to masters in 10.0.0.0/24 is most likely of this cluster.
  return address.isNear || fillsGapInControlPlane(address) || outranksExamples(address, design);
}

/** The design has its VIP, and a note says why another one, such as that of an ingress, is not it. */
function isExplainedSecondVip({ use, fillsGap, isExplained }: UnusedAddress): boolean {
  return use === 'vip' && !fillsGap && isExplained;
}

/**
 * A README is full of examples. Its `VIP: 10.0.0.100` counts only if the design has no VIP, and is in
 * that network or in none. A worker must also have a name such as `worker-2`, which examples lack,
 * and counts only if no inventory lists the nodes.
 */
function fillsGapFromAside(address: UnusedAddress, design: DesignGaps): boolean {
  const mayBeRealHost =
    address.use !== 'worker' || (address.isNumberedWorker && !design.hasListOfNodes);
  return address.fillsGap && mayBeRealHost && (address.isNear || design.hasNoAddresses);
}

/**
 * Nothing says what a bare `10.0.0.50` is. In the cluster's network, it can be a host if an inventory
 * or table has it, or the load balancer that the design lacks.
 */
function mayBeUnlabelledHost({ isNear, isInHostList }: UnusedAddress, design: DesignGaps): boolean {
  return isNear && (isInHostList || design.lacksBalancer);
}

/**
 * `vip: 192.0.2.10` counts in any network if the design has no VIP. A worker does not, because many
 * imports have none, and the word “node” is everywhere.
 */
function fillsGapInControlPlane({ use, fillsGap }: UnusedAddress): boolean {
  return fillsGap && use !== 'worker';
}

/** The design comes only from `examples/`, so a master in `vars.yml` can be the real one. */
function outranksExamples({ isInAside }: UnusedAddress, design: DesignGaps): boolean {
  return design.isOnlyFromAsides && !isInAside;
}

/**
 * A reader reports each host to which its own file gives no role. The report is dropped if another
 * file put the host into the design, or if its line is already reported for its address.
 */
function withoutFoundHosts(topology: Topology, addresses: readonly LeftOut[]): Topology {
  const known = new Set([
    ...[...topology.hosts, ...topology.failureDomains].flatMap(({ name }) => [
      name,
      shortName(name),
    ]),
    ...addressesOf(topology),
  ]);
  const places = new Set(addresses.map(({ place }) => place));
  const { leftOut = [], ...checks } = topology.checks;
  const rest = leftOut.filter(
    ({ kind, about = '', place }) =>
      (kind !== 'host' && kind !== 'address') ||
      !(known.has(about) || (!ipFamily(about) && known.has(shortName(about))) || places.has(place)),
  );
  return { ...topology, checks: rest.length === 0 ? checks : { ...checks, leftOut: rest } };
}

const statesPort = (fact: Fact): boolean =>
  (fact.kind === 'proxy' || fact.kind === 'cloud-balancer') && fact.settings.port !== undefined;

function addressesOf({ hosts, endpoints, cluster }: Topology): string[] {
  return [
    ...hosts.flatMap(({ addresses }) => addresses),
    ...addressesIn([cluster.endpoint, ...endpoints.map((each) => JSON.stringify(each))]).map(
      ({ address }) => address,
    ),
  ];
}

/** Addresses that a design has, or lists already as left out. */
function accountedIn(topology: Topology): string[] {
  const listed = (topology.checks.leftOut ?? []).flatMap(({ about }) => about ?? []);
  return [...addressesOf(topology), ...listed.filter((each) => ipFamily(each) !== undefined)];
}

/** The uses for which a design has no address, so that one from any network can be the missing one. */
function lackingUses(topology: Topology): ReadonlySet<AddressUse> {
  const { hosts, components, endpoints, cluster } = topology;
  const placed = new Set(hosts.flatMap(({ id, addresses }) => (addresses.length > 0 ? [id] : [])));
  const lacks = (kind: string): boolean => {
    const all = components.filter((each) => each.kind === kind);
    return all.length === 0 || all.some(({ host }) => !placed.has(host));
  };
  const hasVip =
    ipFamily(cluster.endpoint) !== undefined ||
    endpoints.some((each) => hasAddress(each) && each.address !== '');
  const hasBalancers = components.some(({ kind }) => kind === 'load-balancer');
  const isLacking = {
    vip: !hasVip,
    'load-balancer': hasBalancers ? lacks('load-balancer') : !hasVip,
    etcd: lacks('etcd'),
    'control-plane': lacks('control-plane'),
    worker: lacks('worker'),
  };
  return new Set(
    (Object.keys(isLacking) as (keyof typeof isLacking)[]).filter((use) => isLacking[use]),
  );
}

/** The /24 or /64 of an address. */
function networkOf(address: string): string {
  return address.includes(':')
    ? (address.split('::')[0] ?? '').split(':').slice(0, 4).join(':')
    : address.slice(0, address.lastIndexOf('.'));
}

function namesInFact(fact: Fact): readonly string[] {
  const clues: readonly (HostReference | undefined)[] = [
    'machine' in fact ? fact.machine : undefined,
    ...(fact.kind === 'proxy' ? fact.backends.map(({ machine }) => machine) : []),
    ...(fact.kind === 'etcd' ? fact.members : []),
  ];
  return clues.flatMap((clue) => clue?.names ?? []);
}

const shortName = (name: string): string => name.toLowerCase().split('.')[0] ?? '';

const stemOf = (name: string): string => name.replace(/(?<!\d)\d+$/, '#');
