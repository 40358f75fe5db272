import { groupBy } from '../../../design/model/utils/group-by.ts';
import type { LeftOutKind } from '../../../design/model/provenance/left-out.ts';
import type { ConfigNote, Fact, FileLine, HostFact, HostReference } from '../facts.ts';
import { leftOutNote } from '../text/notes.ts';
import type { ConfigRole } from '../text/role-of-name.ts';
import type { FactSource } from './clusters-apart.ts';
import { Evidence } from './evidence.ts';
import { isNameless } from './join-folders.ts';
import type { KnownHost } from './known-hosts.ts';

/** The kinds of source that list the hosts of a role, the most reliable first. */
const ranks = [
  'nodes',
  'inventory',
  'members',
  'backends',
  'planned',
  'own',
  'certificate',
  'pattern',
] as const;
type Rank = (typeof ranks)[number];

const isLessReliable = (one: Rank, other: Rank): boolean =>
  ranks.indexOf(one) > ranks.indexOf(other);

/** Ranks that only guess at hosts. Their rejected entries are normally not reported as left out. */
const guesses: ReadonlySet<Rank> = new Set(['planned', 'certificate', 'pattern']);

/**
 * Readers whose files have etcd's client URLs, which may point to a proxy instead of the members.
 */
const clientsOfEtcd = new Set(['kubeadm', 'kube-apiserver', 'k3s']);

function reliabilityRankOf(fact: Fact, reader: string): Rank {
  if (fact.kind === 'etcd') {
    if (fact.placement === 'external' && clientsOfEtcd.has(reader)) return 'backends';
    if (reader === 'etcdctl') return 'members';
    if (reader !== 'etcd' && reader !== 'kubeadm') return 'inventory';
    // A stacked member's list ranks low, because kubeadm lists only the members that existed when
    // it joined.
    return fact.placement === 'stacked' || fact.members.length < 2 ? 'own' : 'members';
  }
  if (fact.kind !== 'machine' || reader === 'haproxy') return 'backends';
  if (fact.isNode) return 'nodes';
  if (fact.isPattern) return 'pattern';
  if (fact.isPlanned) return 'planned';
  if (reader === 'table') return 'inventory';
  if (fact.isOnlyOwn || reader === 'etcd') return 'own';
  if (reader !== 'kubeadm') return 'inventory';
  return fact.roles.includes('etcd') ? 'own' : 'certificate';
}

interface Entry {
  readonly clue: HostReference;
  readonly host: KnownHost;
  readonly role: ConfigRole;
  readonly rank: Rank;
  readonly at: FileLine;
  readonly start: HostFact['start'];
}

/**
 * Takes the hosts of each role from its most reliable list (see `ranks`). A less reliable list adds
 * a host only if it is certainly a different one, such as a master that a load balancer lacks.
 * Other entries are left out.
 */
export function resolveHostsByRank(sources: readonly FactSource[]): {
  readonly facts: readonly Fact[];
  readonly notes: readonly ConfigNote[];
} {
  const ranking = new Ranking(withExternalEtcdPods(sources));
  return { facts: ranking.acceptedFacts(), notes: ranking.rejectionNotes() };
}

/**
 * Marks etcd's static pods as external if another file lists the masters, and no member is on one.
 * kubeadm labels both kinds of pods alike, and the hosts of stacked ones would count as masters.
 */
function withExternalEtcdPods(sources: readonly FactSource[]): readonly FactSource[] {
  const all = sources.flatMap(({ facts, reader }) => facts.map((fact) => ({ fact, reader })));
  const placed = all.filter(({ fact }) => fact.kind === 'etcd' && fact.placement);
  // If another file states the placement, `assembleEtcd` decides.
  if (placed.length === 0 || placed.some(({ reader }) => reader !== 'etcd')) return sources;
  const external = sources.map((source) => ({
    ...source,
    facts: source.facts.map((fact): Fact =>
      fact.kind === 'etcd' && fact.placement ? { ...fact, placement: 'external' } : fact,
    ),
  }));
  const evidence = new Evidence(external.flatMap(({ facts }) => facts));
  const masters = [...evidence.masters];
  const members = new Set(
    evidence.etcd.flatMap((fact) => fact.members.map((each) => evidence.machineOf(each))),
  );
  // A single member can be on a master that the list lacks, and a master without an address can be any host.
  const areApart =
    members.size > 1 &&
    masters.length > 1 &&
    masters.every((host) => hasAddress(host) && !members.has(host));
  return areApart ? external : sources;
}

class Ranking {
  readonly #given: readonly (readonly [Fact, Rank])[];
  readonly #evidence: Evidence;
  /** The accepted hosts of each role, each with its entry in the most reliable list. */
  readonly #hosts = {
    'control-plane': new Map<KnownHost, Entry>(),
    etcd: new Map<KnownHost, Entry>(),
    worker: new Map<KnownHost, Entry>(),
  };
  /** Possible duplicates of accepted hosts under another name or address. They get no role. */
  readonly #doubles = new Set<KnownHost>();
  readonly #refused: Entry[] = [];
  readonly #strays = new Map<KnownHost, Entry>();
  readonly #isStacked: boolean;
  /**
   * Hosts that an inventory or node list has only in roles other than master. Being a backend does
   * not make them masters.
   */
  readonly #others: ReadonlySet<KnownHost>;
  /** Hosts whose own config turns their API server off. */
  readonly #withoutApiServer: ReadonlySet<KnownHost>;

  constructor(sources: readonly FactSource[]) {
    this.#given = sources.flatMap(({ facts, reader }) =>
      facts.map((fact) => [fact, reliabilityRankOf(fact, reader)] as const),
    );
    this.#evidence = new Evidence(this.#given.map(([fact]) => fact));
    const placements = this.#evidence.etcd.map(({ placement }) => placement);
    this.#isStacked = placements.includes('stacked') && !placements.includes('external');
    this.#others = this.#listedNonMasters();
    this.#withoutApiServer = new Set(
      this.#evidence.machines.flatMap(({ machine, lacksApiServer }) =>
        lacksApiServer ? this.#evidence.machineOf(machine) : [],
      ),
    );
    for (const role of ['control-plane', 'etcd', 'worker'] as const) {
      for (const list of this.#listsOf(role)) this.#acceptOrRejectHosts(role, list);
    }
  }

  #listedNonMasters(): Set<KnownHost> {
    const listed = this.#given.flatMap(([fact, rank]) =>
      fact.kind === 'machine' && isLessReliable('members', rank) && fact.roles.length > 0
        ? [fact]
        : [],
    );
    const hostsOf = (isMaster: boolean): KnownHost[] =>
      listed
        .filter(({ roles }) => roles.includes('control-plane') === isMaster)
        .map(({ machine }) => this.#evidence.machineOf(machine));
    const masters = new Set(hostsOf(true));
    return new Set(masters.size === 0 ? [] : hostsOf(false).filter((host) => !masters.has(host)));
  }

  #hostReferencesOf(fact: Fact, role: ConfigRole): (readonly [HostReference, FileLine])[] {
    if (fact.kind === 'machine') return fact.roles.includes(role) ? [[fact.machine, fact.at]] : [];
    if (fact.kind === 'proxy' && role === 'control-plane') {
      return fact.backends.map(({ machine, at }) => [machine, at]);
    }
    const isListed = role === 'etcd' || (role === 'control-plane' && this.#isStacked);
    return fact.kind === 'etcd' && isListed ? fact.members.map((each) => [each, fact.at]) : [];
  }

  /**
   * Returns the host lists of a role, the most reliable first. Each file is one list, but all `own`
   * entries form one list, as do all `planned` ones.
   */
  #listsOf(role: ConfigRole): (readonly Entry[])[] {
    const entries = this.#given.flatMap(([fact, rank]) =>
      this.#hostReferencesOf(fact, role).map(([clue, at]): Entry => {
        // A placeholder such as `server <ip>:6443` represents any number of masters.
        const isPattern = rank === 'backends' && isNameless(clue);
        return {
          clue,
          at,
          role,
          start: fact.kind === 'machine' ? fact.start : undefined,
          rank: isPattern ? 'pattern' : rank,
          host: this.#evidence.machineOf(clue),
        };
      }),
    );
    const lists = [
      ...groupBy(entries, ({ rank, at }) =>
        rank === 'own' || rank === 'planned' ? rank : `${rank} ${at.file}`,
      ).values(),
    ].map((list) => ({
      list,
      rank: ranks.indexOf(list[0]?.rank ?? 'pattern'),
      size: new Set(list.map(({ host }) => host)).size,
      isPlaced: list.some(({ host }) => hasAddress(host)),
    }));
    const most = lists.reduce(
      (size, each) => (each.rank <= ranks.indexOf('backends') ? Math.max(size, each.size) : size),
      0,
    );
    // Demotes a list without addresses that is shorter than the others. An inventory with one name
    // for three masters is an example or a template.
    const effectiveRank = ({ rank, size, isPlaced }: (typeof lists)[number]): number =>
      isPlaced || size >= most || rank === 0 ? rank : Math.max(rank, ranks.indexOf('planned'));
    return lists
      .toSorted(
        (a, b) => effectiveRank(a) - effectiveRank(b) || Number(b.isPlaced) - Number(a.isPlaced),
      )
      .map(({ list }) => list);
  }

  /**
   * Accepts or rejects each host of one list for `role`, compared with the hosts from more reliable
   * lists.
   */
  #acceptOrRejectHosts(role: 'control-plane' | 'etcd' | 'worker', given: readonly Entry[]): void {
    const hosts = this.#hosts[role];
    const list = given.filter(({ host }) => !this.#doubles.has(host));
    const higher = compareWithHigherLists(list, [...hosts.values()]);
    for (const entry of list) {
      const { host, rank } = entry;
      if (hosts.has(host) || this.#isJoinFileOnMaster(entry)) continue;
      if (this.#isBackendWithOtherRole(entry)) {
        this.#strays.set(host, this.#strays.get(host) ?? entry);
        continue;
      }
      const hasRole = Object.values(this.#hosts).some((each) => each.has(host));
      const isDistinct = hasRole || isCertainlyNewHost(host, higher);
      const isTaken =
        rank === 'pattern'
          ? [...hosts.values()].every((first) => joinsFirstServer(entry, first)) &&
            this.#hasOnlyPatternsAsMasters()
          : isAcceptedAsHost(entry, higher, { hasRole, isDistinct });
      if (isTaken) hosts.set(host, entry);
      else {
        this.#refused.push(entry);
        if (!isDistinct && rank !== 'pattern') this.#doubles.add(host);
      }
    }
  }

  /**
   * Whether the entry is a workers' join config that was left on a master, which does not make it a
   * worker.
   */
  #isJoinFileOnMaster({ role, rank, host }: Entry): boolean {
    return role === 'worker' && rank === 'own' && this.#hosts['control-plane'].has(host);
  }

  /**
   * Whether the entry is an API backend that the inventory lists in another role, such as worker, or
   * that runs no API server. The inventory and the host's own config win.
   */
  #isBackendWithOtherRole({ role, rank, host }: Entry): boolean {
    const isOther = this.#others.has(host) || this.#withoutApiServer.has(host);
    return role === 'control-plane' && rank === 'backends' && isOther;
  }

  /**
   * Whether all masters so far come from placeholders such as `server <ip>:6443`. Only then may a
   * placeholder become a host, because installers write a file for workers even if the cluster has
   * none.
   */
  #hasOnlyPatternsAsMasters(): boolean {
    return [...this.#hosts['control-plane'].values()].every(({ rank }) => rank === 'pattern');
  }

  #isAcceptedAs(role: ConfigRole, clue: HostReference): boolean {
    const host = this.#evidence.machineOf(clue);
    return role === 'load-balancer' ? !this.#doubles.has(host) : this.#hosts[role].has(host);
  }

  acceptedFacts(): Fact[] {
    return this.#given.flatMap(([fact]): Fact[] => {
      switch (fact.kind) {
        case 'machine': {
          const roles = fact.roles.filter((role) => this.#isAcceptedAs(role, fact.machine));
          if (roles.length === fact.roles.length) return [fact];
          return roles.length === 0 ? [] : [{ ...fact, roles }];
        }
        case 'etcd': {
          const role = this.#isStacked ? 'control-plane' : 'etcd';
          const members = fact.members.filter((each) => this.#isAcceptedAs(role, each));
          return [{ ...fact, members }];
        }
        case 'proxy':
          return [{ ...fact, backends: this.#matchBackendsToMasters(fact.backends) }];
        case 'cloud-balancer': {
          const { targets = [], ...others } = fact;
          const isRejected = (clue: HostReference): boolean =>
            this.#refused.some((each) => each.clue === clue);
          return [targets.some(isRejected) ? others : fact];
        }
        default:
          return [fact];
      }
    });
  }

  /**
   * Maps each backend that matches no master to the next master that is missing from `backends`.
   */
  #matchBackendsToMasters<Backend extends { readonly machine: HostReference }>(
    backends: readonly Backend[],
  ): Backend[] {
    const named = new Set(backends.map(({ machine }) => this.#evidence.machineOf(machine)));
    const free = [...this.#hosts['control-plane'].values()].filter(({ host }) => !named.has(host));
    return backends.flatMap((backend) => {
      if (this.#isAcceptedAs('control-plane', backend.machine)) return [backend];
      if (this.#strays.has(this.#evidence.machineOf(backend.machine))) return [];
      const master = free.shift();
      return master === undefined ? [] : [{ ...backend, machine: master.clue }];
    });
  }

  rejectionNotes(): ConfigNote[] {
    const planned = new Set(
      this.#refused.flatMap(({ rank, role, host }) =>
        rank === 'planned' && role === 'control-plane' ? [host] : [],
      ),
    );
    const arePlannedMore = planned.size > this.#hosts['control-plane'].size;
    const lost = new Map(
      this.#refused
        .filter(({ rank, host }) => !guesses.has(rank) || (arePlannedMore && planned.has(host)))
        .filter(({ host }) => !Object.values(this.#hosts).some((each) => each.has(host)))
        .toReversed()
        .map((entry) => [entry.host, entry]),
    );
    const notesFor = (kind: LeftOutKind, entries: Iterable<Entry>): ConfigNote[] =>
      [...entries].flatMap(({ host, at }) => {
        // Reports only names that start with a letter or digit, because leftover template syntax
        // can be parsed as a name.
        const about = host.addresses[0] ?? host.names.find((name) => /^[\p{L}\p{N}]/u.test(name));
        return about === undefined ? [] : [leftOutNote(at, kind, about)];
      });
    const strays = groupBy([...this.#strays.values()], ({ host }) =>
      this.#withoutApiServer.has(host) ? 'backend-without-api' : 'backend',
    );
    return [
      ...notesFor('unmatched', [...lost.values()].toReversed()),
      ...[...strays].flatMap(([kind, entries]) => notesFor(kind, entries)),
    ];
  }
}

/** How a host list compares with the hosts that more reliable (higher) lists gave the same role. */
interface HigherLists {
  /** The rank of the most reliable list. Undefined if no host has the role yet. */
  readonly topRank: Rank | undefined;
  /**
   * Whether the list shares a host with the higher lists, which shows that they name hosts alike.
   */
  readonly shareHost: boolean;
  /** Whether all hosts that only the higher lists contain have an address. */
  readonly othersHaveAddresses: boolean;
  /**
   * Whether a more reliable list covers the whole cluster, as an inventory does. Rank `own` is only
   * a host's own file.
   */
  readonly haveRealList: boolean;
}

function compareWithHigherLists(list: readonly Entry[], higher: readonly Entry[]): HigherLists {
  const listed = new Set(list.map(({ host }) => host));
  const others = higher.filter(({ host }) => !listed.has(host));
  return {
    topRank: higher[0]?.rank,
    shareHost: others.length < higher.length,
    othersHaveAddresses: others.every(({ host }) => hasAddress(host)),
    haveRealList: higher.some(({ rank }) => isLessReliable('own', rank)),
  };
}

/**
 * Whether `host` is certainly not a host of a higher list under another name. The backend 10.0.0.13
 * may be the inventory's `cp-3` if that has no address. `cp-4` is new if both lists also have
 * `cp-1`.
 */
function isCertainlyNewHost(host: KnownHost, higher: HigherLists): boolean {
  return hasAddress(host) ? higher.othersHaveAddresses : higher.shareHost;
}

/**
 * Whether an entry that no more reliable list contains is accepted as a host.
 * @param host whether it already has another role, and whether it is certainly not a duplicate
 */
function isAcceptedAsHost(
  { role, rank }: Entry,
  higher: HigherLists,
  host: { readonly hasRole: boolean; readonly isDistinct: boolean },
): boolean {
  const isFirstList = higher.topRank === undefined;
  if (isFirstList) return true;
  // Rejects a guessed host that a real list lacks: a certificate can have a spare name such as
  // `cp-4`.
  const isUnconfirmedGuess = guesses.has(rank) && higher.haveRealList && !host.hasRole;
  if (isUnconfirmedGuess || !host.isDistinct) return false;
  // For example, HAProxy has `cp-1` to `cp-4`, and the inventory only the first three.
  const extendsHigherList = higher.shareHost;
  // Accepts a worker from any list, because each pool can have its own.
  const mayBeListedAnywhere = role === 'worker';
  // Accepts another file of the top rank, because an inventory can have one file for each site.
  const isPartOfTopList = rank === higher.topRank;
  return extendsHigherList || mayBeListedAnywhere || isPartOfTopList;
}

function hasAddress({ addresses }: KnownHost): boolean {
  return addresses.length > 0;
}

/**
 * Whether this entry joins the cluster that `first` initialises in the same file, which makes it a
 * second host. The number of joining servers stays unknown.
 */
function joinsFirstServer({ start, at }: Entry, first: Entry): boolean {
  return start === 'joins' && first.start === 'founds' && at.file === first.at.file;
}
