import { kubeVipFile } from '../../bundle/kubernetes/kube-vip.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { virtualIps, type VirtualIp } from '../../design/graph/virtual-ips.ts';
import type { Topology } from '../../design/model/topology.ts';
import { mainEtcdCluster } from '../../design/diff/match-elements.ts';
import { runsNodeProxy } from '../../design/graph/node-proxy.ts';
import { apiServerSans } from '../../design/site/cert-sans.ts';
import { activeNodeProxyManifest, nodeProxyManifest } from '../../bundle/shell/remote.ts';
import { buildSite, urlHost, type Site, type SiteHost } from '../../design/site/site.ts';

/** A design with the hosts and certificate names that its exported files contain. */
export interface Installed {
  readonly topology: Topology;
  readonly index: TopologyIndex;
  readonly site: Site;
  readonly sans: readonly string[];
}

export function installedState(topology: Topology): Installed {
  const index = indexTopology(topology);
  const site = buildSite(index);
  return { topology, index, site, sans: apiServerSans({ index, site }) };
}

export type ReplayNeed = (isMet: boolean, what: string) => void;

/** The programs on a host, apart from its kubelet. */
interface Programs {
  /** The port on which its load balancer listens. */
  balancer?: number | undefined;
  /** An etcd member in a pod of kubeadm, or as a service. Both use the same ports and folder. */
  etcd?: 'pod' | 'service' | undefined;
  /** The port of its kube-apiserver. */
  apiServer?: number | undefined;
  /** Whether the kubelet runs the proxy of a node, and the masters in the proxy's files. */
  proxy?: boolean;
  proxied?: string | undefined;
  /**
   * The VIPs of the running keepalived, of the running kube-vip, and in kube-vip's installed
   * manifest.
   */
  keepalived?: string | undefined;
  kubeVip?: string | undefined;
  kubeVipFile?: string | undefined;
  /** keepalived does not start while the host has this address (systemd `ExecCondition`). */
  waitsFor?: string | undefined;
  /**
   * The host's nftables tables, `master` or `etcd`. Each blocks etcd's ports for hosts that it does
   * not list.
   */
  readonly rules: Set<string>;
}

/**
 * What runs on each host besides its kubelet, and the members of etcd. Hosts are named by their address,
 * members by their peer URL.
 */
export class RunningHosts {
  readonly #programs = new Map<string, Programs>();
  readonly #members = new Set<string>();

  constructor(from: Installed) {
    for (const at of from.site.hosts) {
      const isMember = etcdRunModeOf(from, at);
      this.#programs.set(addressOf(at), {
        balancer: at.loadBalancer?.port,
        etcd: isMember,
        apiServer: at.controlPlane && from.topology.cluster.apiServerPort,
        proxy: proxiedMasters(from, at) !== undefined,
        proxied: proxiedMasters(from, at),
        keepalived: vipAddressesOf(from, at, 'vip'),
        kubeVip: vipAddressesOf(from, at, 'kube-vip'),
        rules: new Set(firewallTablesOf(from, at)),
      });
      if (isMember !== undefined) this.#members.add(peerUrl(addressOf(at)));
    }
  }

  #ensurePrograms(host: string): Programs {
    const known = this.#programs.get(host) ?? { rules: new Set() };
    this.#programs.set(host, known);
    return known;
  }

  /**
   * Simulates `install.sh`, which starts the load balancer and the etcd service that `files` give
   * this host.
   */
  install(host: string, files: Installed, need: ReplayNeed): void {
    const at = files.site.hosts.find((each) => addressOf(each) === host);
    const here = this.#ensurePrograms(host);
    for (const role of at === undefined ? [] : firewallTablesOf(files, at)) here.rules.add(role);
    if (at !== undefined) here.proxied = proxiedMasters(files, at) ?? here.proxied;
    here.keepalived = (at && vipAddressesOf(files, at, 'vip')) ?? here.keepalived;
    here.kubeVipFile = at && vipAddressesOf(files, at, 'kube-vip');
    if (at?.loadBalancer !== undefined) {
      const { port } = at.loadBalancer;
      need(port !== here.apiServer, `port ${port} of ${host} is free for its load balancer`);
      here.balancer = port;
    }
    if (at !== undefined && etcdRunModeOf(files, at) === 'service' && here.etcd !== 'service') {
      need(here.etcd === undefined, `${host} has no other etcd member`);
      here.etcd = 'service';
    }
  }

  joinNode(host: string, { topology, site }: Installed, isMaster: boolean, need: ReplayNeed): void {
    const here = this.#ensurePrograms(host);
    if (!isMaster) {
      here.proxy = here.proxied !== undefined;
      return;
    }
    const { apiServerPort } = topology.cluster;
    need(here.balancer !== apiServerPort, `port ${apiServerPort} of ${host} is free`);
    here.apiServer = apiServerPort;
    if (mainEtcdCluster(topology)?.placement !== 'stacked' || site.externalClusters.length > 0)
      return;
    need(here.etcd === undefined, `${host} has no other etcd member`);
    here.etcd = 'pod';
    this.#members.add(peerUrl(host));
  }

  /**
   * Simulates `kubeadm reset`. It empties `/var/lib/etcd`, even for external etcd, unless the phase
   * `remove-etcd-member` is skipped.
   */
  resetNode(host: string, command: string, need: ReplayNeed): void {
    const here = this.#ensurePrograms(host);
    here.apiServer = undefined;
    here.kubeVip = undefined;
    here.proxy = false;
    here.proxied = undefined;
    const keepsData = command.includes('--skip-phases=remove-etcd-member');
    need(keepsData || !this.#members.has(peerUrl(host)), `${host} has left etcd before its reset`);
    if (here.etcd === 'pod') here.etcd = undefined;
  }

  /** Simulates the other commands that start or stop a program on a host. */
  simulateHostCommand(host: string, command: string, need: ReplayNeed): void {
    const here = this.#ensurePrograms(host);
    if (/systemctl disable --now (?:haproxy|nginx)/.test(command)) here.balancer = undefined;
    if (command.includes('systemctl disable --now keepalived')) here.keepalived = undefined;
    here.waitsFor =
      /ExecCondition=.*! ip -o address show to (\S+)/.exec(command)?.[1] ?? here.waitsFor;
    if (/rm -f \S+wait-for-address/.test(command)) here.waitsFor = undefined;
    if (command.includes(`cp ${kubeVipFile}`)) this.startKubeVip(host);
    if (/rm -f \S+kube-vip\.yaml/.test(command)) here.kubeVip = undefined;
    if (command.includes(`cp ${nodeProxyManifest}`)) {
      need(here.proxied !== undefined, `${host} has the files of its proxy`);
      here.proxy = true;
    }
    if (command.includes(`rm -f ${activeNodeProxyManifest}`)) here.proxy = false;
    const [, rules = ''] = /delete table inet k8s_ha_(\w+)/.exec(command) ?? [];
    here.rules.delete(rules);
    if (/systemctl disable --now etcd &&|mv \S+\/manifests\/etcd\.yaml/.test(command)) {
      need(!this.#members.has(peerUrl(host)), `${host} has left etcd before its member stops`);
      here.etcd = undefined;
    }
  }

  startKubeVip(host: string): void {
    this.#ensurePrograms(host).kubeVip = this.#ensurePrograms(host).kubeVipFile;
  }

  /**
   * Requires that keepalived and kube-vip never run with the same VIP, because both would claim it.
   */
  checkVips(need: ReplayNeed): void {
    const all = [...this.#programs.values()];
    const both = all.find(
      ({ kubeVip }) => kubeVip && all.some(({ keepalived }) => keepalived?.includes(kubeVip)),
    );
    need(both === undefined, `only one program has ${both?.kubeVip ?? ''}`);
  }

  /** The addresses that keepalived or kube-vip may take now. */
  claimableVips(): string[] {
    return [...this.#programs.values()].flatMap(({ keepalived, kubeVip, waitsFor }) =>
      [keepalived?.split(',') ?? [], kubeVip ?? []].flat().filter((each) => each !== waitsFor),
    );
  }

  /** Moves a host's state from its old address to its new one. */
  changeAddress(old: string, next: string): void {
    this.#programs.set(next, this.#ensurePrograms(old));
    this.#programs.delete(old);
  }

  programsOn(host: string): Readonly<Programs> {
    return this.#ensurePrograms(host);
  }

  hasMember(url: string): boolean {
    return this.#members.has(url);
  }

  addMember(url: string, need: ReplayNeed): void {
    need(!this.#members.has(url), `${url} is a new member`);
    this.#members.add(url);
  }

  removeMember(url: string): void {
    this.#members.delete(url);
  }

  /** Requires that the programs and etcd members on each host match the design `goal`. */
  checkFinalState(goal: Installed, need: ReplayNeed): void {
    const wanted = new Map(goal.site.hosts.map((at) => [addressOf(at), at]));
    for (const [host, { balancer, etcd, rules, proxy = false, proxied }] of this.#programs) {
      const at = wanted.get(host);
      need(this.#ensurePrograms(host).waitsFor === undefined, `keepalived can start on ${host}`);
      const masters = at && proxiedMasters(goal, at);
      need(proxy === (masters !== undefined), `${host} runs a proxy as in the target design`);
      need(!proxy || proxied === masters, `the proxy of ${host} has the final masters`);
      need(
        balancer === at?.loadBalancer?.port,
        `${host} has the load balancer of the target design`,
      );
      const kind = at && etcdRunModeOf(goal, at);
      const outdated = [...rules].filter(
        (role) => at && !firewallTablesOf(goal, at).includes(role),
      );
      need(outdated.length === 0, `${host} has no firewall rules of a former ${outdated.join()}`);
      need(etcd === kind, `${host} has the etcd member of the target design`);
      need(this.#members.has(peerUrl(host)) === (kind !== undefined), `etcd lists ${host} rightly`);
    }
  }
}

/** The addresses of one kind of VIP that a host may hold, as one text. */
function vipAddressesOf(
  { index }: Installed,
  at: SiteHost,
  kind: VirtualIp['kind'],
): string | undefined {
  const id = (kind === 'vip' ? at.loadBalancer : at.controlPlane)?.id ?? '';
  const vips = virtualIps(index).filter((vip) => vip.kind === kind && vip.members.includes(id));
  return vips.map(({ address }) => address).join() || undefined;
}

/** The masters behind the proxy of a node. Undefined if it has none. */
function proxiedMasters({ index, site }: Installed, { worker }: SiteHost): string | undefined {
  if (worker === undefined || !runsNodeProxy(index, worker)) return undefined;
  return site.endpoint.addresses.toSorted().join();
}

function etcdRunModeOf({ topology }: Installed, at: SiteHost): 'pod' | 'service' | undefined {
  const cluster = topology.etcdClusters.find(({ members }) =>
    members.some(({ component }) => component === at.etcd?.id),
  );
  if (cluster === undefined) return undefined;
  return cluster.placement === 'stacked' && at.controlPlane !== undefined ? 'pod' : 'service';
}

function firewallTablesOf(files: Installed, at: SiteHost): string[] {
  return [
    ...(at.controlPlane === undefined ? [] : ['master']),
    ...(etcdRunModeOf(files, at) === 'service' ? ['etcd'] : []),
  ];
}

const peerUrl = (host: string): string => `https://${urlHost(host)}:2380`;

export const addressOf = ({ address, name }: SiteHost): string => address ?? name;
