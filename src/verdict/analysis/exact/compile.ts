import type { FailureModel } from '../structure/failure-model.ts';
import {
  neverFails,
  type BalancerPlan,
  type EndpointPlan,
  type MasterPlan,
  type Numbers,
  type Structure,
  type TargetPlan,
} from '../structure/structure.ts';
import type { ClusterService } from './analysis.ts';
import { no, yes, type Bdd, type BddManager } from './bdd.ts';
import {
  always,
  atLeastFailed,
  anyEventBdd,
  mergeEventChains,
  type Chain,
} from './failure-chains.ts';

/** An event, with the units that fail with it. */
export interface Failing {
  readonly kills: Numbers;
}

/**
 * Compiles the structure function to decision diagrams over the events: for each service, the
 * function "the service is unavailable". `structure.ts` explains how units, masters, load balancers
 * and endpoints behave. Tests compare both implementations on every set of failures.
 */
export class Compiler {
  readonly #bdds: BddManager;
  readonly #structure: Structure;
  readonly #broken: ReadonlySet<number>;
  /** For each unit, the events that take it down. */
  readonly #chains: readonly (readonly number[])[];
  /** The only etcd cluster that masters use, or -1 if there are several. */
  readonly #onlyCluster: number;
  readonly #lostQuorum = new Map<number, Bdd>();
  readonly #allUnusable = new Map<string, Bdd>();
  readonly #unusable = new Map<number, Bdd>();

  constructor(bdds: BddManager, plan: FailureModel, events: readonly Failing[]) {
    this.#bdds = bdds;
    this.#broken = new Set(plan.structure.broken);
    this.#structure = redirectBrokenLinks(plan.structure, this.#broken);
    this.#chains = eventsByUnit(plan.structure, events);
    const used = new Set(plan.structure.masters.flatMap((master) => master.cluster));
    used.delete(-1);
    this.#onlyCluster = used.size === 1 ? [...used][0]! : -1;
  }

  /** Returns the function "the service is unavailable". */
  failureOf(service: ClusterService): Bdd {
    switch (service) {
      case 'api-readable':
        return this.#orQuorumLost(this.#noEndpointTargetServes());
      case 'api-writable':
        return this.#bdds.or(this.failureOf('api-readable'), this.#outOfSpace());
      case 'controllers':
        return this.#orQuorumLost(this.#noController());
    }
  }

  /**
   * Returns “`failure`, or etcd has lost its quorum” if all masters use one etcd cluster. The other
   * methods can then assume quorum.
   */
  #orQuorumLost(failure: Bdd): Bdd {
    if (this.#onlyCluster < 0) return failure;
    return this.#bdds.or(failure, this.#quorumLost(this.#onlyCluster));
  }

  #quorumLost(cluster: number): Bdd {
    let lost = this.#lostQuorum.get(cluster);
    if (lost === undefined) {
      const { voters, quorum } = this.#structure.clusters[cluster]!;
      const chains = Array.from(voters, (unit) => this.#chains[unit]!);
      lost = atLeastFailed(this.#bdds, chains, voters.length - quorum + 1);
      this.#lostQuorum.set(cluster, lost);
    }
    return lost;
  }

  #outOfSpace(): Bdd {
    let out = no;
    for (const { inUse, space } of this.#structure.clusters) {
      if (inUse) out = this.#bdds.or(out, this.#unitFailed(space));
    }
    return out;
  }

  #unitFailed(unit: number): Bdd {
    return anyEventBdd(this.#bdds, this.#chains[unit]!);
  }

  /**
   * Returns the events that each make a master unusable while etcd has quorum. Undefined if the
   * master depends on more than single events.
   */
  #chainOfMaster({ apiserver, cluster, routes }: MasterPlan): Chain | undefined {
    if (cluster < 0) return [always];
    const [route, ...more] = routes;
    if (cluster !== this.#onlyCluster || route === undefined || more.length > 0) return undefined;
    const parts = [this.#chains[apiserver]!, this.#chains[route.link]!];
    const { voters } = this.#structure.clusters[cluster]!;
    // If the master can use all voters, their failures can be ignored, because quorum implies that
    // one is up.
    if (route.voters.length === voters.length) return mergeEventChains(...parts);
    const [voter] = route.voters;
    if (voter === undefined || route.voters.length > 1) return undefined;
    return mergeEventChains(...parts, this.#chains[voter]!);
  }

  #masterUnusable(at: number): Bdd {
    let unusable = this.#unusable.get(at);
    if (unusable === undefined) {
      unusable = this.#masterFails(this.#structure.masters[at]!);
      this.#unusable.set(at, unusable);
    }
    return unusable;
  }

  #takesNoWrites(at: number): Bdd {
    const space =
      this.#structure.clusters[this.#structure.masters[at]!.cluster]?.space ?? neverFails;
    return this.#bdds.or(this.#masterUnusable(at), this.#unitFailed(space));
  }

  #masterFails(master: MasterPlan): Bdd {
    const chain = this.#chainOfMaster(master);
    if (chain !== undefined) return anyEventBdd(this.#bdds, chain);
    const { apiserver, cluster, routes } = master;
    let noRoute = yes;
    for (const { link, voters } of routes) {
      let deadEnd = yes;
      for (const voter of voters) deadEnd = this.#bdds.and(deadEnd, this.#unitFailed(voter));
      noRoute = this.#bdds.and(noRoute, this.#bdds.or(this.#unitFailed(link), deadEnd));
    }
    const alone = this.#bdds.or(this.#unitFailed(apiserver), noRoute);
    return cluster === this.#onlyCluster ? alone : this.#bdds.or(alone, this.#quorumLost(cluster));
  }

  /** Returns the BDD for “none of `masters` is usable”. */
  #allMastersUnusable(masters: Iterable<number>): Bdd {
    const set = [...new Set(masters)].sort((a, b) => a - b);
    const key = set.join(' ');
    let all = this.#allUnusable.get(key);
    if (all === undefined) {
      const chains = set.map((at) => this.#chainOfMaster(this.#structure.masters[at]!));
      const plain = chains.flatMap((chain) => (chain === undefined ? [] : [chain]));
      all =
        plain.length === chains.length
          ? atLeastFailed(this.#bdds, plain, plain.length)
          : this.#allOf(set, (at) => this.#masterUnusable(at));
      this.#allUnusable.set(key, all);
    }
    return all;
  }

  #allOf<T>(items: readonly T[], failureOf: (item: T) => Bdd): Bdd {
    let all = yes;
    for (const item of items.toReversed()) all = this.#bdds.and(failureOf(item), all);
    return all;
  }

  /**
   * Returns the BDD for “the load balancer sends no request to a usable master”, assuming that its
   * proxy is up.
   */
  #servesNothing(balancer: BalancerPlan): Bdd {
    const { masters, actives, checks } = balancer;
    if (checks === 'readyz') return this.#allMastersUnusable(masters);
    const active = masters.slice(0, actives);
    if (checks === 'nothing') return this.#allMastersUnusable(active);
    const standby = masters.slice(actives);
    return this.#bdds.ifThenElse(
      this.#allApiserversDown(active),
      this.#allMastersUnusable(standby),
      this.#allMastersUnusable(active),
    );
  }

  /**
   * Returns the BDD for “the load balancer's health check fails on all masters, active and
   * standby”.
   */
  #noHealthyBackend({ masters, checks }: BalancerPlan): Bdd {
    if (checks === 'nothing') return masters.length === 0 ? yes : no;
    return checks === 'readyz'
      ? this.#allMastersUnusable(masters)
      : this.#allApiserversDown(masters);
  }

  /**
   * Returns the BDD for “some or all requests through the load balancer fail”, assuming that its
   * proxy is up.
   */
  #failsSomeRequests(balancer: BalancerPlan): Bdd {
    const { masters, actives, checks } = balancer;
    if (checks === 'readyz') return this.#allMastersUnusable(masters);
    if (checks === 'nothing') {
      const active = masters.slice(0, actives);
      let some = active.length === 0 ? yes : no;
      for (const at of active) some = this.#bdds.or(some, this.#masterUnusable(at));
      return some;
    }
    const fails = (backends: Int32Array): Bdd =>
      this.#bdds.or(this.#allMastersUnusable(backends), this.#someUpButUnusable(backends));
    return this.#bdds.ifThenElse(
      this.#allApiserversDown(masters.slice(0, actives)),
      fails(masters.slice(actives)),
      fails(masters.slice(0, actives)),
    );
  }

  #allApiserversDown(masters: Int32Array): Bdd {
    const chains = Array.from(masters, (at) => {
      const { apiserver } = this.#structure.masters[at]!;
      return this.#chains[apiserver]!;
    });
    return atLeastFailed(this.#bdds, chains, chains.length);
  }

  #someUpButUnusable(masters: Int32Array): Bdd {
    let some = no;
    for (const at of masters) {
      const up = this.#bdds.not(this.#unitFailed(this.#structure.masters[at]!.apiserver));
      some = this.#bdds.or(some, this.#bdds.and(up, this.#masterUnusable(at)));
    }
    return some;
  }

  #noEndpointTargetServes(): Bdd {
    const known = this.#structure.endpointTargets.filter(
      ({ clients, isForOutsiders }) => isForOutsiders !== true && !this.#broken.has(clients),
    );
    return this.#allOf(known, (endpointTarget) =>
      this.#bdds.or(
        this.#unitFailed(endpointTarget.unit),
        this.#endpointTargetFails(endpointTarget),
      ),
    );
  }

  /** Returns the BDD for “some requests through this endpoint fail”. */
  #endpointTargetFails(endpointTarget: EndpointPlan): Bdd {
    switch (endpointTarget.kind) {
      case 'vip':
        return this.#vipFails(endpointTarget);
      case 'kube-vip':
        return this.#kubeVipFails(endpointTarget);
      case 'cloud-lb':
        return this.#cloudBalancerFails(endpointTarget);
      case 'node-proxy':
      case 'dns':
      case 'direct':
        return this.#addressesFail(endpointTarget);
    }
  }

  #kubeVipFails({ targets, staysAfterFailure = false }: EndpointPlan): Bdd {
    let failure = yes;
    for (const { master, kubeVip, link } of targets.toReversed()) {
      if (this.#broken.has(link)) continue;
      const fails = this.#takesNoWrites(master);
      const held = staysAfterFailure ? fails : this.#bdds.and(fails, failure);
      failure = this.#bdds.ifThenElse(this.#unitFailed(kubeVip), failure, held);
    }
    return failure;
  }

  #vipFails(endpointTarget: EndpointPlan): Bdd {
    const { targets, walls = [] } = endpointTarget;
    const { staysAfterFailure = false, checksBackends = false } = endpointTarget;
    const split = walls.filter(({ unit }) => this.#broken.has(unit));
    const members = targets.map(({ balancer }) => this.#structure.balancers[balancer]!);
    const [first] = members;
    if (first === undefined) return yes;
    const chainOf = ({ keepalived, proxy }: BalancerPlan): Chain =>
      mergeEventChains(this.#chains[keepalived]!, this.#chains[proxy]!);
    const backends = new Set(first.masters);
    const isLikeFirst = ({ checks, masters }: BalancerPlan, at: number): boolean =>
      checks === 'readyz' &&
      !this.#broken.has(targets[at]!.link) &&
      new Set(masters).size === backends.size &&
      masters.every((master) => backends.has(master));
    if (!staysAfterFailure && split.length === 0 && members.every(isLikeFirst)) {
      // Shortcut: all load balancers are equivalent, so it does not matter which one holds the VIP.
      const nobody = atLeastFailed(this.#bdds, members.map(chainOf), members.length);
      return this.#bdds.or(nobody, this.#servesNothing(first));
    }
    let failure = yes;
    /**
     * The load balancers later in `members`, each with the BDD for “it can hold the VIP”. Used to
     * detect a split brain.
     */
    const later: { readonly balancer: number; readonly holds: Bdd }[] = [];
    for (const [at, member] of [...members.entries()].toReversed()) {
      const processes = staysAfterFailure
        ? this.#unitFailed(member.keepalived)
        : anyEventBdd(this.#bdds, chainOf(member));
      const cannotHold =
        checksBackends && member.reportsBackends && !staysAfterFailure
          ? this.#bdds.or(processes, this.#noHealthyBackend(member))
          : processes;
      const fails = staysAfterFailure
        ? this.#bdds.or(this.#unitFailed(member.proxy), this.#failsSomeRequests(member))
        : this.#failsSomeRequests(member);
      const { balancer, link } = targets[at]!;
      let broken = this.#broken.has(link) ? yes : fails;
      for (const other of later) {
        const isHeard = split.every(({ sides }) => sides[balancer] === sides[other.balancer]);
        if (!isHeard) broken = this.#bdds.or(broken, other.holds);
      }
      failure = this.#bdds.ifThenElse(cannotHold, failure, broken);
      if (split.length > 0) later.push({ balancer, holds: this.#bdds.not(cannotHold) });
    }
    return failure;
  }

  #cloudBalancerFails({ homes, targets, checksPort = false }: EndpointPlan): Bdd {
    const nowhere =
      homes.length === 0 ? no : this.#allOf([...homes], (home) => this.#unitFailed(home));
    const nobody = this.#allOf(targets, (target) => this.#targetServesNothing(target));
    const masters = targets.flatMap(({ master, link }) =>
      checksPort && master >= 0 && !this.#broken.has(link) ? master : [],
    );
    let some = this.#someUpButUnusable(Int32Array.from(masters));
    for (const target of targets) {
      // Skip targets that are masters. Only a load balancer can answer some requests and fail
      // others.
      if (target.balancer < 0) continue;
      const serves = this.#bdds.not(this.#targetServesNothing(target));
      some = this.#bdds.or(some, this.#bdds.and(serves, this.#targetFailsSomeRequests(target)));
    }
    return this.#bdds.or(nowhere, this.#bdds.or(nobody, some));
  }

  /**
   * Returns the BDD for the failure of a DNS, direct or node proxy endpoint: clients skip all
   * targets, or one that they use fails some requests.
   */
  #addressesFail({ targets, checksReadyz = false }: EndpointPlan): Bdd {
    const isSkipped = (target: TargetPlan): Bdd =>
      checksReadyz ? this.#targetServesNothing(target) : this.#targetRefuses(target);
    let failure = this.#allOf(targets, isSkipped);
    for (const target of targets) {
      const loses = this.#bdds.ifThenElse(
        isSkipped(target),
        no,
        this.#targetFailsSomeRequests(target),
      );
      failure = this.#bdds.or(failure, loses);
    }
    return failure;
  }

  #targetRefuses({ balancer, master, link }: TargetPlan): Bdd {
    const { balancers, masters } = this.#structure;
    const listener = balancers[balancer]?.proxy ?? masters[master]!.apiserver;
    return this.#bdds.or(this.#unitFailed(link), this.#unitFailed(listener));
  }

  #targetServesNothing({ balancer, master, link }: TargetPlan): Bdd {
    const behind = this.#structure.balancers[balancer];
    const inside =
      behind === undefined
        ? this.#masterUnusable(master)
        : this.#bdds.or(this.#unitFailed(behind.proxy), this.#servesNothing(behind));
    return this.#bdds.or(this.#unitFailed(link), inside);
  }

  #targetFailsSomeRequests({ balancer, master, link }: TargetPlan): Bdd {
    const behind = this.#structure.balancers[balancer];
    const some =
      behind === undefined
        ? this.#masterUnusable(master)
        : this.#bdds.or(this.#unitFailed(behind.proxy), this.#failsSomeRequests(behind));
    return this.#bdds.or(this.#unitFailed(link), some);
  }

  /** Returns the BDD for “no usable master runs a controller manager, or none runs a scheduler”. */
  #noController(): Bdd {
    const noneRunning = (process: 'controllerManager' | 'scheduler'): Bdd =>
      this.#allOf([...this.#structure.masters.keys()], (at) =>
        this.#bdds.or(
          this.#unitFailed(this.#structure.masters[at]![process]),
          this.#takesNoWrites(at),
        ),
      );
    return this.#bdds.or(noneRunning('controllerManager'), noneRunning('scheduler'));
  }
}

/**
 * Points each broken link of a load balancer at an added dummy master that is always down. The
 * compiler can then ignore these links, which have no failure events.
 */
function redirectBrokenLinks(structure: Structure, broken: ReadonlySet<number>): Structure {
  const [unit] = broken;
  if (unit === undefined) return structure;
  const lost = structure.masters.length;
  const processes = { apiserver: unit, controllerManager: unit, scheduler: unit };
  return {
    ...structure,
    masters: [...structure.masters, { ...processes, cluster: -1, routes: [] }],
    balancers: structure.balancers.map((balancer) => ({
      ...balancer,
      masters: balancer.masters.map((at, i) => (broken.has(balancer.links[i]!) ? lost : at)),
    })),
  };
}

function eventsByUnit({ unitCount, broken }: Structure, events: readonly Failing[]): number[][] {
  const chains = Array.from({ length: unitCount }, (): number[] => []);
  for (const unit of broken) chains[unit] = [always];
  events.forEach(({ kills }, event) => {
    for (const unit of kills) chains[unit]!.push(event);
  });
  return chains;
}
