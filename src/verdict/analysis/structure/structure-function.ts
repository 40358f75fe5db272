import {
  neverFails,
  type ClusterPlan,
  type MasterPlan,
  type BalancerPlan,
  type EndpointPlan,
  type TargetPlan,
  type Structure,
  type Numbers,
} from './structure.ts';

/**
 * Evaluates a {@link Structure} without allocating memory. Failures are counted for each unit, so
 * overlapping ones (a host and its zone) can be repaired in any order. The public arrays have the
 * results of the last {@link run}, in the order of the structure.
 *
 * What counts as available: docs/reference/verdict.md.
 */
export class StructureFunction {
  readonly structure: Structure;
  /** Number of failures that affect each unit. */
  readonly dead: Int32Array;

  readonly votersUp: Int32Array;
  readonly quorum: Uint8Array;
  readonly usable: Uint8Array;
  /**
   * For each load balancer, 1 if its proxy is up and sends at least some requests to a usable
   * master.
   */
  readonly balancerServes: Uint8Array;
  /**
   * For each load balancer, 1 if its proxy is up and at least one backend passes its health check.
   */
  readonly balancerReady: Uint8Array;
  /** Share of requests that the load balancer sends to masters that cannot answer them. */
  readonly balancerShare: Float64Array;
  /** For each load balancer, 1 if it serves only stale reads from an API server's watch cache. */
  readonly balancerStale: Uint8Array;
  /** For each endpoint, 1 if its address responds, even if the API behind it does not work. */
  readonly endpointTargetUp: Uint8Array;
  readonly endpointTargetServes: Uint8Array;
  readonly endpointTargetShare: Float64Array;
  readonly endpointTargetStale: Uint8Array;
  /** Index in `targets` of the holder of a VIP or kube-vip address, or -1. */
  readonly holder: Int32Array;

  /** Whether any endpoint serves requests. */
  serves = false;
  /** The smallest failing share of the serving endpoints, or 0 if none serves. */
  share = 0;
  /** No endpoint serves requests, but one answers reads from a watch cache. */
  stale = false;
  /** At least one cluster in use is out of space. */
  outOfSpace = false;
  /** Whether kube-controller-manager runs on a usable master whose etcd accepts writes. */
  controllerManager = false;
  scheduler = false;

  constructor(structure: Structure) {
    this.structure = structure;
    this.dead = new Int32Array(structure.unitCount);
    this.fail(structure.broken);
    this.votersUp = new Int32Array(structure.clusters.length);
    this.quorum = new Uint8Array(structure.clusters.length);
    this.usable = new Uint8Array(structure.masters.length);
    this.balancerServes = new Uint8Array(structure.balancers.length);
    this.balancerReady = new Uint8Array(structure.balancers.length);
    this.balancerShare = new Float64Array(structure.balancers.length);
    this.balancerStale = new Uint8Array(structure.balancers.length);
    this.endpointTargetUp = new Uint8Array(structure.endpointTargets.length);
    this.endpointTargetServes = new Uint8Array(structure.endpointTargets.length);
    this.endpointTargetShare = new Float64Array(structure.endpointTargets.length);
    this.endpointTargetStale = new Uint8Array(structure.endpointTargets.length);
    this.holder = new Int32Array(structure.endpointTargets.length);
  }

  fail(units: Numbers): void {
    for (let i = 0; i < units.length; i += 1) this.dead[units[i]!]! += 1;
  }

  repair(units: Numbers): void {
    for (let i = 0; i < units.length; i += 1) this.dead[units[i]!]! -= 1;
  }

  /** Clears all simulated failures. Units in `structure.broken` stay down. */
  reset(): void {
    this.dead.fill(0);
    this.fail(this.structure.broken);
  }

  /**
   * Whether the API answers every request, except writes to an etcd that is out of space. Failure
   * tolerance is based on this.
   */
  get survives(): boolean {
    return this.serves && this.share === 0;
  }

  /** The API answers all reads and writes. */
  get writable(): boolean {
    return this.survives && !this.outOfSpace;
  }

  run(): void {
    const { clusters, masters, balancers, endpointTargets } = this.structure;
    this.outOfSpace = false;
    for (let i = 0; i < clusters.length; i += 1) this.#countVoters(clusters[i]!, i);
    this.controllerManager = false;
    this.scheduler = false;
    for (let i = 0; i < masters.length; i += 1) this.#evaluateMaster(masters[i]!, i);
    for (let i = 0; i < balancers.length; i += 1) this.#evaluateBalancer(balancers[i]!, i);
    this.serves = false;
    this.share = 0;
    this.stale = false;
    for (let i = 0; i < endpointTargets.length; i += 1) {
      this.#evaluateEndpoint(endpointTargets[i]!, i);
      if (!this.countsForAvailability(endpointTargets[i]!)) continue;
      if (this.endpointTargetServes[i] === 1) {
        const share = this.endpointTargetShare[i]!;
        this.share = this.serves ? Math.min(this.share, share) : share;
        this.serves = true;
      } else if (this.endpointTargetStale[i] === 1) this.stale = true;
    }
    if (this.serves) this.stale = false;
  }

  /**
   * Whether clients are configured to use this endpoint. An unused one may work, but does not make
   * the API available.
   */
  isUsedByClients({ clients }: EndpointPlan): boolean {
    return this.dead[clients] === 0;
  }

  /**
   * Whether the endpoint counts for the availability of the API: it is in use, and not only by
   * clients outside the cluster.
   */
  countsForAvailability(endpointTarget: EndpointPlan): boolean {
    return endpointTarget.isForOutsiders !== true && this.isUsedByClients(endpointTarget);
  }

  isUp(unit: number): boolean {
    return this.dead[unit] === 0;
  }

  #countVoters({ voters, quorum, inUse, space }: ClusterPlan, at: number): void {
    let up = 0;
    for (let i = 0; i < voters.length; i += 1) if (this.dead[voters[i]!] === 0) up += 1;
    this.votersUp[at] = up;
    this.quorum[at] = up >= quorum ? 1 : 0;
    if (inUse && this.dead[space] !== 0) this.outOfSpace = true;
  }

  #evaluateMaster(plan: MasterPlan, at: number): void {
    this.usable[at] = this.#isUsable(plan);
    if (this.usable[at] === 0 || !this.#takesWrites(plan)) return;
    if (this.dead[plan.controllerManager] === 0) this.controllerManager = true;
    if (this.dead[plan.scheduler] === 0) this.scheduler = true;
  }

  /** Whether the etcd of a usable master, which always has a cluster, has space for writes. */
  #takesWrites({ cluster }: MasterPlan): boolean {
    return this.dead[this.structure.clusters[cluster]!.space] === 0;
  }

  #isUsable({ apiserver, cluster, routes }: MasterPlan): 0 | 1 {
    if (this.dead[apiserver] !== 0 || cluster < 0 || this.quorum[cluster] === 0) return 0;
    for (let r = 0; r < routes.length; r += 1) {
      const { link, voters } = routes[r]!;
      if (this.dead[link] !== 0) continue;
      for (let i = 0; i < voters.length; i += 1) if (this.dead[voters[i]!] === 0) return 1;
    }
    return 0;
  }

  #evaluateBalancer(plan: BalancerPlan, at: number): void {
    this.balancerServes[at] = 0;
    this.balancerReady[at] = 0;
    this.balancerShare[at] = 0;
    this.balancerStale[at] = 0;
    if (this.dead[plan.proxy] !== 0) return;
    const finds =
      this.#spreadRequests(plan, at, 0, plan.actives) ||
      this.#spreadRequests(plan, at, plan.actives, plan.masters.length);
    this.balancerReady[at] = finds ? 1 : 0;
  }

  /** Spreads requests over backends from..to. False if the health check finds none of them up. */
  #spreadRequests(plan: BalancerPlan, at: number, from: number, to: number): boolean {
    let size = 0;
    let good = 0;
    let failing = 0;
    let stale: 0 | 1 = 0;
    for (let i = from; i < to; i += 1) {
      if (plan.checks === 'nothing') size += 1;
      if (this.dead[plan.links[i]!] !== 0) continue;
      const position = plan.masters[i]!;
      if (this.usable[position] === 1) {
        if (plan.checks !== 'nothing') size += 1;
        good += 1;
        failing += this.structure.masters[position]!.failingShare ?? 0;
      } else if (plan.checks !== 'readyz') {
        const master = this.structure.masters[position]!;
        if (this.dead[master.apiserver] !== 0) continue;
        if (plan.checks !== 'nothing') size += 1;
        if (master.routes.length > 0) stale = 1;
      }
    }
    if (good > 0) {
      this.balancerServes[at] = 1;
      this.balancerShare[at] = (size - good + failing) / size;
    } else this.balancerStale[at] = stale;
    return size > 0;
  }

  #evaluateEndpoint(plan: EndpointPlan, at: number): void {
    this.endpointTargetUp[at] = 0;
    this.endpointTargetServes[at] = 0;
    this.endpointTargetShare[at] = 0;
    this.endpointTargetStale[at] = 0;
    this.holder[at] = -1;
    if (this.dead[plan.unit] !== 0) return;
    switch (plan.kind) {
      case 'vip':
        return this.#evaluateVip(plan, at);
      case 'kube-vip':
        return this.#evaluateKubeVip(plan, at);
      case 'cloud-lb':
        return this.#evaluateCloud(plan, at);
      case 'node-proxy':
      case 'dns':
      case 'direct':
        return this.#evaluateAddresses(plan, at);
    }
  }

  #evaluateVip(plan: EndpointPlan, at: number): void {
    const { targets } = plan;
    const first = this.#nextHolder(plan, 0);
    if (first === targets.length) return;
    this.holder[at] = first;
    if (this.splitBrainHolders(plan, first).length > 0) return;
    const { balancer, link } = targets[first]!;
    if (this.dead[link] !== 0) return;
    this.endpointTargetUp[at] = this.dead[this.structure.balancers[balancer]!.proxy] === 0 ? 1 : 0;
    this.endpointTargetServes[at] = this.balancerServes[balancer]!;
    this.endpointTargetShare[at] = this.balancerShare[balancer]!;
    this.endpointTargetStale[at] = this.balancerStale[balancer]!;
  }

  /** Position of the next target that may hold the VIP, or the number of targets. */
  #nextHolder(plan: EndpointPlan, from: number): number {
    const { targets } = plan;
    let at = from;
    while (at < targets.length && !this.mayHoldVip(plan, targets[at]!.balancer)) at += 1;
    return at;
  }

  /**
   * Returns the load balancers that hold the VIP at the same time as target `first` (split brain).
   * Connections then break.
   */
  splitBrainHolders(plan: EndpointPlan, first: number): readonly number[] {
    const { targets, walls = [] } = plan;
    if (walls.length === 0) return [];
    const holders = [targets[first]!.balancer];
    for (const { balancer } of targets.slice(first + 1)) {
      const isAlone = holders.every((holder) => !this.receivesAdverts(plan, balancer, holder));
      if (isAlone && this.mayHoldVip(plan, balancer)) holders.push(balancer);
    }
    return holders.slice(1);
  }

  /** Whether two load balancers receive each other's advertisements of a VIP. */
  receivesAdverts({ walls = [] }: EndpointPlan, a: number, b: number): boolean {
    return walls.every(({ unit, sides }) => this.dead[unit] === 0 || sides[a] === sides[b]);
  }

  /**
   * Whether keepalived on a load balancer may hold the VIP. It checks the local proxy, and only if
   * configured so, also whether the proxy reaches a master.
   */
  mayHoldVip(
    { staysAfterFailure = false, checksBackends = false }: EndpointPlan,
    balancer: number,
  ): boolean {
    const { keepalived, proxy, reportsBackends } = this.structure.balancers[balancer]!;
    if (this.dead[keepalived] !== 0) return false;
    if (staysAfterFailure) return true;
    if (checksBackends && reportsBackends) return this.balancerReady[balancer] === 1;
    return this.dead[proxy] === 0;
  }

  #evaluateKubeVip({ targets, staysAfterFailure = false }: EndpointPlan, at: number): void {
    const stays = staysAfterFailure && this.#takesAnyWrites();
    for (let i = 0; i < targets.length; i += 1) {
      const target = targets[i]!;
      const serves = this.targetServes(target);
      if (!serves && !(stays && this.isUp(target.kubeVip) && this.isUp(target.link))) continue;
      this.holder[at] = i;
      this.endpointTargetUp[at] = 1;
      this.endpointTargetServes[at] = serves ? 1 : 0;
      this.endpointTargetShare[at] = serves ? this.#targetShare(target) : 0;
      return;
    }
  }

  /** Whether a lease can be renewed through some master. */
  #takesAnyWrites(): boolean {
    return this.structure.masters.some(
      (each, at) => this.usable[at] === 1 && this.#takesWrites(each),
    );
  }

  /**
   * Evaluates a cloud or external load balancer. With a `/readyz` check only serving targets get
   * requests, with `checksPort` also masters that have lost etcd.
   */
  #evaluateCloud({ homes, targets, checksPort = false }: EndpointPlan, at: number): void {
    let up = homes.length === 0;
    for (let i = 0; i < homes.length; i += 1) if (this.dead[homes[i]!] === 0) up = true;
    if (!up) return;
    this.endpointTargetUp[at] = 1;
    let size = 0;
    let failing = 0;
    let unready = 0;
    for (let i = 0; i < targets.length; i += 1) {
      const target = targets[i]!;
      const { master, link } = target;
      if (this.targetServes(target)) {
        size += 1;
        failing += this.#targetShare(target);
      } else if (checksPort && master >= 0 && this.isUp(link)) {
        if (this.isUp(this.structure.masters[master]!.apiserver)) unready += 1;
      }
    }
    if (size === 0) return;
    this.endpointTargetServes[at] = 1;
    this.endpointTargetShare[at] = (failing + unready) / (size + unready);
  }

  /**
   * Evaluates a DNS, direct or node proxy endpoint. Clients try the addresses in turn, and keep the
   * first that accepts the connection.
   */
  #evaluateAddresses({ targets, checksReadyz = false }: EndpointPlan, at: number): void {
    let serving = 0;
    let failing = 0;
    let unready = 0;
    let stale: 0 | 1 = 0;
    for (let i = 0; i < targets.length; i += 1) {
      const target = targets[i]!;
      const { balancer, master } = target;
      const accepts = this.targetAccepts(target);
      if (balancer < 0 || accepts) this.endpointTargetUp[at] = 1;
      if (!accepts) continue;
      if (this.targetServes(target)) {
        serving += 1;
        failing += this.#targetShare(target);
        continue;
      }
      if (!checksReadyz) unready += 1;
      if (balancer >= 0) {
        if (this.balancerStale[balancer] === 1) stale = 1;
      } else if (this.structure.masters[master]!.routes.length > 0) stale = 1;
    }
    if (serving > 0) {
      this.endpointTargetServes[at] = 1;
      this.endpointTargetShare[at] = (failing + unready) / (serving + unready);
    } else this.endpointTargetStale[at] = stale;
  }

  /** The share of requests that fail at a target that serves. */
  #targetShare({ balancer, master }: TargetPlan): number {
    return this.balancerShare[balancer] ?? this.structure.masters[master]!.failingShare ?? 0;
  }

  /** Whether the target accepts connections. A load balancer does so even without a master. */
  targetAccepts({ balancer, master, link }: TargetPlan): boolean {
    const { balancers, masters } = this.structure;
    const listener = balancer >= 0 ? balancers[balancer]!.proxy : masters[master]!.apiserver;
    return this.isUp(link) && this.isUp(listener);
  }

  /**
   * Whether the target answers requests to its own address. For kube-vip, whether it can hold the
   * address: the lease is stored in the API and renewed every few seconds, so it needs an etcd that
   * accepts writes.
   */
  targetServes({ balancer, master, link, kubeVip }: TargetPlan): boolean {
    if (this.dead[link] !== 0) return false;
    if (balancer >= 0) return this.balancerServes[balancer] === 1;
    if (this.usable[master] !== 1) return false;
    if (kubeVip === neverFails) return true;
    return this.dead[kubeVip] === 0 && this.#takesWrites(this.structure.masters[master]!);
  }
}
