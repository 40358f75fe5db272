import type {
  ControlPlane,
  Endpoint,
  ExternalLoadBalancer,
  LoadBalancer,
  Topology,
  VipEndpoint,
} from '../../../design/model/topology.ts';
import {
  proxyBehindDirect,
  hasOnlyInstallersProxy,
} from '../../../design/graph/endpoint-target.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Living } from './living.ts';
import type { Masters } from './masters.ts';
import { isRunningCluster } from '../../../design/model/provenance/running-cluster.ts';

interface Served {
  up: boolean;
  serves: boolean;
  share: number;
  stale: boolean;
  holder: string | null;
  /**
   * Whether this endpoint can still fail over. `masters` are those that requests can reach through
   * it.
   */
  spare: boolean;
  masters: string[];
}

/** The result for a client at each API endpoint. */
export function evaluateApiEndpoints(
  topology: Topology,
  failed: ReadonlySet<string>,
  { client, reaches, clientReaches, sees, domainDead, within, hostUp, componentUp, hostOf }: Living,
  { masters, apiserverUp, usable, failingShare, writes, answersStale }: Masters,
): Served[] {
  const { components, failureDomains, endpoints, hosts, links } = topology;
  const balancers = components.filter((component) => component.kind === 'load-balancer');
  const { installer = 'kubeadm' } = topology.cluster;
  const rejectsReadyz = ['kubeasz', 'k3s', 'rke2', 'talos', 'k0s'].includes(installer);
  const backendsOf = (from: string) =>
    links.flatMap((link) => {
      if (link.kind !== 'forwards' || link.from !== from) return [];
      const master = masters.find(({ id }) => id === link.to);
      const balancer = balancers.find(({ id }) => id === link.to);
      return master || balancer ? [{ link, master, balancer, uncut: !failed.has(link.id) }] : [];
    });

  /**
   * The result of sending requests through one load balancer.
   * @param onNode whether it is a proxy on the client's own node
   */
  const evaluateBalancer = (
    balancer: Pick<LoadBalancer, 'id' | 'host' | 'software' | 'healthCheck' | 'faults'>,
    onNode = false,
    linked = backendsOf(balancer.id),
  ) => {
    const kinds = (balancer.faults ?? []).map(({ kind }) => kind);
    const isUnchecked = kinds.includes('masters-unchecked');
    const { software, healthCheck } = balancer;
    const isRejected = rejectsReadyz && software === 'haproxy' && healthCheck === 'readyz';
    const behind = linked.filter(
      ({ master }) =>
        !kinds.includes('masters-down') &&
        !isRejected &&
        (software !== 'none' || master?.host === balancer.host),
    );
    const backends = behind.flatMap(({ link, master, uncut: intact }) => {
      const canReach = (host: string): boolean =>
        onNode ? clientReaches(host) : reaches(balancer.host, host);
      const uncut = intact && master !== undefined && canReach(master.host);
      return master ? [{ master, uncut, standby: link.mode === 'standby' }] : [];
    });
    const checked = backends.filter(
      ({ master, uncut }) =>
        isUnchecked ||
        (uncut &&
          (software !== 'nginx' && healthCheck === 'readyz'
            ? usable(master)
            : apiserverUp(master.id))),
    );
    const allStandby = backends.every(({ standby }) => standby);
    const active = checked.filter(({ standby }) => allStandby || !standby);
    const rotation = active.length > 0 ? active : checked;
    const answering = rotation.filter(({ master, uncut }) => uncut && usable(master));
    const good = answering.length;
    const answered = answering.reduce((sum, { master }) => sum + 1 - failingShare(master), 0);
    const proxy = onNode || componentUp(balancer.id, 'proxy');
    return {
      finds: proxy && rotation.length > 0,
      serves: proxy && good > 0,
      share: proxy && good > 0 ? 1 - answered / rotation.length : 0,
      stale:
        proxy && good === 0 && rotation.some(({ master, uncut }) => uncut && answersStale(master)),
      masters: backends
        .filter(({ master, uncut }) => uncut && usable(master))
        .map(({ master }) => master.id),
    };
  };

  const nobody: Served = {
    up: false,
    serves: false,
    share: 0,
    stale: false,
    holder: null,
    spare: false,
    masters: [],
  };
  type Target = {
    master?: ControlPlane | undefined;
    balancer?: LoadBalancer | undefined;
    uncut: boolean;
  };
  const isReachable = ({ master, balancer, uncut }: Target): boolean =>
    uncut && clientReaches((balancer ?? master)?.host ?? '');
  const evaluateBackend = (target: Target, isProxied = false) => {
    const { master, balancer } = target;
    if (isProxied ? !target.uncut : !isReachable(target))
      return { serves: false, share: 0, stale: false, masters: [] };
    if (balancer) return evaluateBalancer(balancer);
    const good = master !== undefined && usable(master);
    return {
      serves: good,
      share: good ? failingShare(master) : 0,
      stale: !good && master !== undefined && answersStale(master),
      masters: good ? [master.id] : [],
    };
  };
  /**
   * The result of round-robin DNS over `targets`. Clients skip addresses that refuse connections.
   * With `isChecked`, unhealthy targets are dropped, unless all are unhealthy.
   */
  const evaluateDns = (targets: Target[], isChecked = false): Served => {
    const isListening = ({ master, balancer }: Target): boolean =>
      balancer ? componentUp(balancer.id, 'proxy') : apiserverUp(master?.id ?? '');
    const accepted = targets
      .filter((each) => isReachable(each) && isListening(each))
      .map((each) => evaluateBackend(each));
    const serving = accepted.filter(({ serves }) => serves);
    const answers = isChecked && serving.length > 0 ? serving : accepted;
    const lost = answers.reduce((sum, { serves, share }) => sum + (serves ? share : 1), 0);
    return {
      ...nobody,
      up: targets.some(
        (target) =>
          target.balancer === undefined ||
          (isReachable(target) && componentUp(target.balancer.id, 'proxy')),
      ),
      serves: serving.length > 0,
      share: serving.length > 0 ? lost / answers.length : 0,
      stale: serving.length === 0 && answers.some(({ stale }) => stale),
      spare: serving.length >= 2,
      masters: serving.flatMap((answer) => answer.masters),
    };
  };

  /**
   * The result of a cloud or external load balancer. It checks /readyz, or only the port if the
   * installer may require credentials for /readyz.
   */
  const evaluateBackendPool = (targets: Target[], isProxied: boolean) => {
    const healthy = targets
      .map((target) => evaluateBackend(target, isProxied))
      .filter(({ serves }) => serves);
    const unready = targets.filter(
      (target) =>
        (rejectsReadyz || installer === 'other') &&
        (isProxied ? target.uncut : isReachable(target)) &&
        target.master !== undefined &&
        apiserverUp(target.master.id) &&
        !usable(target.master),
    ).length;
    const serves = healthy.length > 0;
    const lost = healthy.reduce((sum, { share }) => sum + share, unready);
    const share = serves ? lost / (healthy.length + unready) : 0;
    return { ...nobody, up: true, serves, share, masters: healthy.flatMap((each) => each.masters) };
  };

  /**
   * A host whose connectivity represents a device at `location`: one that reaches the same hosts as
   * most others there.
   */
  const typicalHostIn = (location: string): string | undefined => {
    const inside = hosts.filter(({ id }) => within(id, location)).map(({ id }) => id);
    const countWithSameReach = (a: string): number =>
      inside.filter((b) => hosts.every(({ id }) => reaches(a, id) === reaches(b, id))).length;
    return inside.toSorted((a, b) => countWithSameReach(b) - countWithSameReach(a))[0];
  };
  const zoneOf = (place: string | undefined): string | undefined => {
    const domain = failureDomains.find(({ id }) => id === place);
    const hasZones = failureDomains.some((each) => each.parent === place && each.kind === 'zone');
    if (domain?.kind === 'region' && !hasZones) return domain.id;
    return domain === undefined || domain.kind === 'zone' ? domain?.id : zoneOf(domain.parent);
  };
  /**
   * Whether all devices may be in one failed zone. Devices without a location are assumed to be
   * there, unless another device is known to be elsewhere.
   */
  const mayBeInFailedZone = ({ devices }: ExternalLoadBalancer): boolean => {
    const places = devices.flatMap(({ failureDomain: place }) => place ?? []);
    const zones = new Set(
      masters.flatMap(({ host }) => {
        const zone = zoneOf(hosts.find(({ id }) => id === host)?.failureDomain);
        return zone ?? [];
      }),
    );
    const isPlaced = devices.length > 0 && places.length === devices.length;
    if (isPlaced || zones.size < 2) return false;
    return [...zones].some((zone) => domainDead(zone) && places.every((at) => zoneOf(at) === zone));
  };
  const evaluateExternalLb = ({ id, devices: all }: ExternalLoadBalancer): Served => {
    const near = all
      .filter(({ number }, at) => !failed.has(`${id}:device-${number ?? at + 1}`))
      .filter(({ failureDomain: place }) => !domainDead(place))
      .map(({ failureDomain: place }) => (place === undefined ? client : typicalHostIn(place)));
    const devices = near.filter((host) => host === undefined || clientReaches(host));
    const canReach = (a: string | undefined, b: string | undefined): boolean =>
      a === undefined || b === undefined || reaches(a, b);
    if (devices.length === 0 || devices.some((a) => devices.some((b) => !canReach(a, b)))) {
      return nobody;
    }
    const targets = backendsOf(id).map(({ master, balancer, uncut }) => {
      const host = (balancer ?? master)?.host;
      return { master, balancer, uncut: uncut && devices.every((each) => canReach(each, host)) };
    });
    return { ...evaluateBackendPool(targets, true), spare: near.length > 1 };
  };

  const evaluateEndpoint = (endpoint: Endpoint): Served => {
    if (failed.has(endpoint.id)) return nobody;
    if (endpoint.kind === 'dns') {
      const canAsk = !rejectsReadyz && installer !== 'other';
      return evaluateDns(backendsOf(endpoint.id), endpoint.healthChecks === true && canAsk);
    }
    if (endpoint.kind === 'direct') {
      // The nodes of an installer with its own proxy find all masters, whatever the link says.
      if (proxyBehindDirect(indexTopology(topology)) !== undefined) {
        const proxy = {
          id: endpoint.id,
          software: 'haproxy',
          healthCheck: 'tcp',
          host: '',
        } as const;
        const all = masters.map((master) => ({
          link: {
            id: '',
            kind: 'forwards',
            from: endpoint.id,
            to: master.id,
            mode: 'active',
          } as const,
          master,
          balancer: undefined,
          uncut: true,
        }));
        return { ...nobody, ...evaluateBalancer(proxy, true, all), up: true, spare: true };
      }
      return { ...evaluateDns(backendsOf(endpoint.id).slice(0, 1)), spare: false };
    }
    if (endpoint.kind === 'node-proxy') {
      const { id, software, healthCheck = 'readyz' } = endpoint;
      // Installers that reject /readyz checks have their own node proxy, which counts as a TCP
      // check.
      const checks = healthCheck === 'readyz' && !rejectsReadyz ? 'readyz' : 'tcp';
      const served = evaluateBalancer({ id, software, healthCheck: checks, host: '' }, true);
      return { ...nobody, ...served, up: true, spare: true };
    }
    if (endpoint.kind === 'kube-vip') {
      const able = endpoint.members.filter(
        (id) =>
          masters.some((m) => m.id === id && writes(m)) &&
          componentUp(id, 'kube-vip') &&
          sees(hostOf(id)),
      );
      // On an imported RKE2, kube-vip can renew its lease through any master, so the VIP stays on a
      // host whose own API server failed.
      const stays =
        installer === 'rke2' && isRunningCluster(topology) && endpoint.members.length > 1;
      const canRenew = masters.some((each) => writes(each) && sees(each.host));
      const holder = stays
        ? endpoint.members.find(
            (id) =>
              canRenew && hostUp(hostOf(id)) && sees(hostOf(id)) && !failed.has(`${id}:kube-vip`),
          )
        : able[0];
      if (holder === undefined || !clientReaches(hostOf(holder))) return nobody;
      const serving = masters.find((each) => each.id === holder && writes(each));
      const served = { serves: serving !== undefined, share: serving ? failingShare(serving) : 0 };
      if (stays) {
        const working = masters.filter(
          (each) =>
            writes(each) &&
            clientReaches(each.host) &&
            !failed.has(`${each.id}:kube-vip`) &&
            endpoint.members.includes(each.id),
        );
        return { ...nobody, ...served, up: true, holder, masters: working.map(({ id }) => id) };
      }
      const reached = able.filter((id) => clientReaches(hostOf(id)));
      return {
        ...nobody,
        ...served,
        up: true,
        holder,
        spare: reached.length > 1,
        masters: reached,
      };
    }
    if (endpoint.kind === 'vip') {
      const members = endpoint.members.flatMap(
        (id) => balancers.find((each) => each.id === id) ?? [],
      );
      const stuck = vipStaysOnFailedBalancer(endpoint, members);
      const passesCheck = (each: LoadBalancer): boolean =>
        endpoint.check === 'backends' && each.software !== 'nginx'
          ? evaluateBalancer(each).finds
          : componentUp(each.id, 'proxy');
      // The members that can hold the VIP. If it is `stuck`, a failed proxy does not matter,
      // because keepalived keeps running.
      const able = members.filter((each) =>
        stuck
          ? hostUp(each.host) &&
            !failed.has(`${each.id}:keepalived`) &&
            !(isOnlyKeepalived(each) && failed.has(each.id))
          : componentUp(each.id, 'keepalived') && passesCheck(each),
      );
      // Whether `a` beats `b` in the VRRP election. Hosts have no addresses here, so at equal
      // priority the first member wins.
      const outranks = (a: LoadBalancer, b: LoadBalancer): boolean =>
        a.priority > b.priority || (a.priority === b.priority && able.indexOf(a) < able.indexOf(b));
      const reached = able.filter(({ host }) => clientReaches(host));
      const holders = reached.filter(
        (each) => !able.some((other) => outranks(other, each) && reaches(other.host, each.host)),
      );
      const holder = holders.find((each) => holders.every((other) => !outranks(other, each)));
      if (holder === undefined) return nobody;
      // Counts the VIP as down if two hosts hold it (split brain), because connections then break.
      if (holders.length > 1) return { ...nobody, holder: holder.id };
      const spare = !stuck && reached.filter((each) => evaluateBalancer(each).serves).length > 1;
      const up = componentUp(holder.id, 'proxy');
      return { ...nobody, ...evaluateBalancer(holder), up, holder: holder.id, spare };
    }
    if (endpoint.kind === 'external-lb') {
      if (mayBeInFailedZone(endpoint)) return nobody;
      if (endpoint.devices.length > 0) return evaluateExternalLb(endpoint);
    }
    const zones = endpoint.kind === 'cloud-lb' ? endpoint.zones : [];
    const isZonal =
      endpoint.kind === 'cloud-lb' &&
      (['aws', 'alibaba'].includes(endpoint.provider) || endpoint.crossZone === false);
    const placed = backendsOf(endpoint.id).filter(({ master, balancer }) => {
      const host = (master ?? balancer)?.host ?? '';
      return !isZonal || zones.length === 0 || zones.some((zone) => within(host, zone));
    });
    const zoneOrRegionOf = (hostId: string): string | undefined => {
      for (const kind of ['zone', 'region']) {
        // The nearest domain of a kind is the most deeply nested one that contains the host.
        const around = failureDomains.filter((d) => d.kind === kind && within(hostId, d.id));
        const nearest = around.toSorted((a, b) => domainDepth(b.id) - domainDepth(a.id))[0];
        if (nearest) return nearest.id;
      }
      return undefined;
    };
    const domainDepth = (id: string): number => {
      const parent = failureDomains.find((domain) => domain.id === id)?.parent;
      return parent === undefined ? 0 : 1 + domainDepth(parent);
    };
    const homes =
      zones.length > 0
        ? zones
        : placed.map(({ master, balancer }) => zoneOrRegionOf((master ?? balancer)?.host ?? ''));
    if (homes.length > 0 && homes.every((home) => home !== undefined && domainDead(home))) {
      return nobody;
    }
    return { ...evaluateBackendPool(placed, false), spare: true };
  };

  // Without any endpoint, the installer's own proxy works as it does behind a `direct` one.
  if (hasOnlyInstallersProxy(indexTopology(topology)))
    return [evaluateEndpoint({ id: 'cluster', name: 'cluster', kind: 'direct' })];
  return endpoints.length > 0
    ? endpoints.map(evaluateEndpoint)
    : balancers[0]
      ? [{ ...evaluateDns([{ balancer: balancers[0], uncut: true }]), spare: false }]
      : masters[0]
        ? [{ ...evaluateDns([{ master: masters[0], uncut: true }]), spare: false }]
        : [];
}

const isOnlyKeepalived = ({ software }: LoadBalancer): boolean =>
  software === 'lvs' || software === 'none';

/** Whether keepalived keeps the address even if its load balancer failed. */
function vipStaysOnFailedBalancer(vip: VipEndpoint, members: readonly LoadBalancer[]): boolean {
  const [first, second] = members.map(({ priority }) => priority).toSorted((a, b) => b - a);
  if (vip.faults?.some(({ kind }) => kind !== 'vrrp-differs') === true) return true;
  if (first === undefined || second === undefined) return false;
  if (vip.check !== undefined && vip.check !== 'load-balancer' && vip.check !== 'backends') {
    return true;
  }
  const weight = Math.abs(vip.checkWeight ?? 0);
  return weight !== 0 && (vip.preempt !== true || first - second >= weight);
}
