import { cidrContains, ipFamily } from '../../../design/model/network/ip.ts';
import type { LeftOut } from '../../../design/model/provenance/left-out.ts';
import { message } from '../../../design/model/message.ts';
import { memoizeWeak } from '../../../design/model/utils/memoize.ts';
import { hasAddress } from '../../../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { ImportedDesign } from '../../importer.ts';
import { withLeftOut } from '../../left-out.ts';
import type { Fact, GivenConfig } from '../facts.ts';
import { hostsInFact } from '../assemble/clusters-apart.ts';
import { onceForCopies } from '../pieces.ts';
import type { ReadSource } from '../read-sources.ts';
import { skippedFiles } from '../../kept-notes.ts';
import { shortName } from '../text/address-port.ts';
import { withDialedMasters } from './dialed-masters.ts';
import {
  addressesIn,
  isOfOtherProgram,
  numberedNamesIn,
  linesWithBlankComments,
  apiPortsIn,
  type AddressUse,
} from './mentions.ts';
import { isDocOrExample, partlyReadFiles, unreadFiles, unreadTutorials } from './unread-files.ts';

const mostListed = 12;

/**
 * The lines of a file without comments, and the addresses in them. Memoised, because the files of a
 * project are checked once for each of its inventories.
 */
const linesAndAddressesOf = memoizeWeak(({ text }: GivenConfig) => {
  const lines = linesWithBlankComments(text);
  // Quorate's dual-stack firewall rules list each host twice, so their IPv6 addresses are skipped.
  const isTwice = /^table inet k8s_ha_/m.test(text) && text.includes('type ipv4_addr');
  const addresses = addressesIn(lines).filter(({ address }) => !(isTwice && address.includes(':')));
  return { lines, addresses };
});

/** An imported design, with the parsed files that it was built from. */
export interface MadeDesign {
  readonly design: ImportedDesign;
  readonly sources: readonly ReadSource[];
}

/**
 * Checks what an import missed. Each relevant address, host name or file that is in none of the
 * designs is added to `checks.leftOut`, which marks the design as incomplete. A note lists the
 * other skipped files.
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

  /**
   * @param sources the results of the readers for all files, including files that no design uses
   */
  constructor(
    files: readonly GivenConfig[],
    sources: readonly ReadSource[],
    designs: readonly ImportedDesign[],
  ) {
    this.#files = files;
    this.#sources = sources;
    const scan = onceForCopies(linesAndAddressesOf);
    this.#lines = new Map(files.map((given) => [given.file, scan(given).lines]));
    this.#readers = new Map(sources.map(({ file, reader }) => [file, reader]));
    const used = new Set([
      ...designs.flatMap(({ topology }) => knownAddressesOf(topology)),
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
      scan(given)
        .addresses.filter(({ address }) => !used.has(address))
        .filter(({ address }) => near.has(networkOf(address)) || !isInner(address))
        .map((each) => ({ ...each, file: given.file })),
    );
    this.#names = new Set(
      [
        ...sources.flatMap(({ facts }) => facts.flatMap(hostsInFact)).flatMap(({ names }) => names),
        ...designs.flatMap(({ topology }) => topology.hosts.map(({ name }) => name)),
      ].map(shortName),
    );
  }

  withOmissions({ design: read, sources }: MadeDesign): ImportedDesign {
    const { design, files: searched } = withDialedMasters(read, this.#files);
    const own = new Set(sources.flatMap(({ file, facts }) => (facts.length > 0 ? [file] : [])));
    const isOfOtherDesign = (file: string): boolean =>
      !own.has(file) && this.#sources.some((each) => each.file === file && each.facts.length > 0);
    const addresses = this.#missingAddresses(design, sources, own);
    const leftOut = [
      ...unreadFiles(this.#files, this.#sources, sources),
      ...partlyReadFiles(sources),
      ...this.#files.flatMap(({ file, leftOut: parts = [] }) =>
        isOfOtherDesign(file) ? [] : parts,
      ),
      ...addresses,
      ...this.#missingNames(sources, own, addresses),
      ...this.#missingPorts(design.topology, own),
      ...unreadTutorials(this.#files, sources, design.topology),
    ];
    const listed = new Set([
      ...searched,
      ...leftOut.flatMap(({ about, place }) => about ?? place.replace(/:\d{1,9}$/, '')),
    ]);
    const skipped = this.#files
      .filter(({ file, isEnv }) => !isEnv && !this.#readers.has(file) && !listed.has(file))
      .map(({ file }) => file);
    const rest = skipped.length - mostListed;
    const list = rest > 0 ? [...skipped.slice(0, mostListed), `+${rest}`] : skipped;
    return {
      ...design,
      topology: withLeftOut(pruneLeftOutHosts(design.topology, addresses), leftOut),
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
    const lacking = usesWithoutAddress(topology);
    // Addresses that an import note mentions. The note already explains why the design lacks them.
    const explained = new Set(
      addressesIn(notes.map(({ data }) => JSON.stringify(data ?? ''))).map(
        ({ address }) => address,
      ),
    );
    const gaps: DesignGaps = {
      hasNoAddresses: placed.length === 0,
      lacksBalancer: lacking.has('load-balancer'),
      isOnlyFromAsides: sources.every(
        ({ file, facts }) => facts.length === 0 || isDocOrExample(file),
      ),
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
          isDocOrExample(file) ||
          (!this.#readers.has(file) && this.#lines.get(file)?.includes('kind: ConfigMap') === true),
        isInUsedFile: own.has(file),
        isInHostList: ['ansible', 'table'].includes(this.#readers.get(file) ?? ''),
        isNumberedWorker: numberedWorker.test(this.#lines.get(file)?.[line - 1] ?? ''),
      };
      if (mayBeMissingAddress(unused, gaps))
        found.set(address, { kind: 'address', place: `${file}:${line}`, about: address });
    }
    return [...found.values()];
  }

  /** Ports that a variable gives to the API or its load balancer, and that no design has. */
  #missingPorts(topology: Topology, own: ReadonlySet<string>): LeftOut[] {
    // Reports nothing if a load balancer's config states its port, which outranks any variable.
    const isStated = this.#sources.some(
      ({ file, facts }) => own.has(file) && facts.some(hasBalancerPort),
    );
    if (isStated) return [];
    const used = new Set([
      topology.cluster.apiServerPort,
      ...[...topology.components, ...topology.endpoints].map((each) => each['port']),
    ]);
    return [...this.#lines].flatMap(([file, lines]) =>
      (isDocOrExample(file) && !own.has(file)) || isOfOtherProgram(file)
        ? []
        : apiPortsIn(lines).flatMap(({ port, line }): LeftOut[] =>
            used.has(port) ? [] : [{ kind: 'port', place: `${file}:${line}`, about: String(port) }],
          ),
    );
  }

  /**
   * Finds names in the files that differ from a known host name only by their number, such as
   * `master3` if only `master1` and `master2` were imported.
   */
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
        // Skips ambiguous stems: `etcd3` is also a storage backend, and `m5` a cloud instance type.
        .filter((stem) => /[a-z]{3}/.test(stem) && stem !== 'etcd#'),
    );
    const named = new Set(addresses.map(({ place }) => place));
    const found = new Map<string, LeftOut>();
    // The copies of a file share their lines.
    const namesIn = memoizeWeak(numberedNamesIn);
    for (const [file, lines] of stems.size === 0 ? [] : this.#lines) {
      if ((isDocOrExample(file) && !own.has(file)) || isOfOtherProgram(file)) continue;
      for (const [name, line] of namesIn(lines)) {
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
  /** Its purpose, guessed from the words around it. */
  readonly use: AddressUse | undefined;
  /** It is in the /24 or /64 of an address of the design. */
  readonly isNear: boolean;
  /** The design lacks an address for this use. */
  readonly fillsGap: boolean;
  /** A note of the import names it. */
  readonly isExplained: boolean;
  /** Its file is documentation, an example, a test or a backup copy. */
  readonly isInAside: boolean;
  /** Its file gave facts to the design. */
  readonly isInUsedFile: boolean;
  /** Its file is an inventory or a table. */
  readonly isInHostList: boolean;
  /** Its line has a name such as `worker-2`. */
  readonly isNumberedWorker: boolean;
}

/** Properties of the design that decide whether an unused address may be missing from it. */
interface DesignGaps {
  readonly hasNoAddresses: boolean;
  readonly lacksBalancer: boolean;
  /**
   * All its facts come from documentation, examples and other files for which `isDocOrExample` is true.
   */
  readonly isOnlyFromAsides: boolean;
  /** An inventory or `kubectl` gave its nodes. */
  readonly hasListOfNodes: boolean;
}

/** Whether an unused address makes the design incomplete. */
function mayBeMissingAddress(address: UnusedAddress, design: DesignGaps): boolean {
  if (isExplainedSecondVip(address)) return false;
  if (address.isInAside && !address.isInUsedFile) return fillsGapFromExample(address, design);
  if (address.use === undefined) return mayBeUnlabelledHost(address, design);
  // A labelled address in the cluster's network counts, such as `master4: 10.0.0.14` next to
  // masters in 10.0.0.0/24.
  return address.isNear || fillsGapInControlPlane(address) || outranksExamples(address, design);
}

/**
 * Whether this is a further VIP, such as that of an ingress, which an import note already explains.
 */
function isExplainedSecondVip({ use, fillsGap, isExplained }: UnusedAddress): boolean {
  return use === 'vip' && !fillsGap && isExplained;
}

/**
 * Whether an address from documentation or an example may be one that the design lacks. A README's
 * `VIP: 10.0.0.100` counts only if the design has no VIP, and has addresses in that network or none
 * at all. A worker counts only with a name such as `worker-2`, which examples lack, and if no
 * inventory lists the nodes.
 */
function fillsGapFromExample(address: UnusedAddress, design: DesignGaps): boolean {
  const mayBeRealHost =
    address.use !== 'worker' || (address.isNumberedWorker && !design.hasListOfNodes);
  return address.fillsGap && mayBeRealHost && (address.isNear || design.hasNoAddresses);
}

/**
 * Whether an address without a label, such as a bare `10.0.0.50`, may be a missing host. It must be
 * in the cluster's network, and either an inventory or table lists it, or the design lacks a load
 * balancer.
 */
function mayBeUnlabelledHost({ isNear, isInHostList }: UnusedAddress, design: DesignGaps): boolean {
  return isNear && (isInHostList || design.lacksBalancer);
}

/**
 * Whether the design lacks an address for this use: `vip: 192.0.2.10` counts in any network if the
 * design has no VIP. Workers are excluded, because many imports have none, and the word “node” is
 * everywhere.
 */
function fillsGapInControlPlane({ use, fillsGap }: UnusedAddress): boolean {
  return fillsGap && use !== 'worker';
}

/**
 * Whether the address is in a real config while the design comes only from examples. A master in
 * `vars.yml` may then be the real one.
 */
function outranksExamples({ isInAside }: UnusedAddress, design: DesignGaps): boolean {
  return design.isOnlyFromAsides && !isInAside;
}

/**
 * Removes hosts from `checks.leftOut` that another file put into the design, or whose line is
 * already reported in `addresses`. A reader sees one file, and reports each host without a role in
 * that file.
 */
function pruneLeftOutHosts(topology: Topology, addresses: readonly LeftOut[]): Topology {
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

const hasBalancerPort = (fact: Fact): boolean =>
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
function knownAddressesOf(topology: Topology): string[] {
  const listed = (topology.checks.leftOut ?? []).flatMap(({ about }) => about ?? []);
  return [...addressesOf(topology), ...listed.filter((each) => ipFamily(each) !== undefined)];
}

/** The uses for which a design has no address, so that one from any network can be the missing one. */
function usesWithoutAddress(topology: Topology): ReadonlySet<AddressUse> {
  const { hosts, components, endpoints, cluster } = topology;
  const placed = new Set(hosts.flatMap(({ id, addresses }) => (addresses.length > 0 ? [id] : [])));
  const lacksAddress = (kind: string): boolean => {
    const all = components.filter((each) => each.kind === kind);
    return all.length === 0 || all.some(({ host }) => !placed.has(host));
  };
  const hasVip =
    ipFamily(cluster.endpoint) !== undefined ||
    endpoints.some((each) => hasAddress(each) && each.address !== '');
  const hasBalancers = components.some(({ kind }) => kind === 'load-balancer');
  const isLacking = {
    vip: !hasVip,
    'load-balancer': hasBalancers ? lacksAddress('load-balancer') : !hasVip,
    etcd: lacksAddress('etcd'),
    'control-plane': lacksAddress('control-plane'),
    worker: lacksAddress('worker'),
  };
  return new Set(
    (Object.keys(isLacking) as (keyof typeof isLacking)[]).filter((use) => isLacking[use]),
  );
}

/** The /24 or /64 of an address. */
export function networkOf(address: string): string {
  return address.includes(':')
    ? (address.split('::')[0] ?? '').split(':').slice(0, 4).join(':')
    : address.slice(0, address.lastIndexOf('.'));
}

const stemOf = (name: string): string => name.replace(/(?<!\d)\d+$/, '#');
