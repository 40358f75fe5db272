import { stoppedManifests, startMaster } from '../../bundle/procedures/restart.ts';
import { addressesByName } from '../../bundle/runbook/on-script.ts';
import { hostsOfPlan } from '../../change/output/plan-bundle.ts';
import { canonicalIp } from '../../design/model/network/ip.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { ChangePlan, ChangeStep, PlanItem } from '../../change/change-plan.ts';
import { urlHost, type Site, type SiteHost } from '../../design/site/site.ts';
import { OwnAddresses } from './replay-addresses.ts';
import {
  Settings,
  failingCheckCommands,
  everyWorker,
  remoteCommands,
  type ReplayNode,
  type ReplayState,
} from './replay-checks.ts';
import {
  installedState,
  RunningHosts,
  addressOf,
  type Installed,
  type ReplayNeed,
} from './replay-hosts.ts';

/**
 * Simulates a plan's commands in order on a model of the cluster, and returns the unmet
 * requirements: each command's preconditions, each step's check failing before and passing after
 * it, and the final state matching the target design.
 */
export function replayPlan(from: Topology, plan: ChangePlan): string[] {
  const { steps, files, goal } = plan;
  const replay = new Replay(from, goal, addressesByName(hostsOfPlan(plan)));
  const folders = new Map(files.map(({ folder, topology }) => [folder, installedState(topology)]));
  return [
    ...steps.flatMap((step, at) => {
      const before = steps[at - 1]?.topology ?? from;
      return replay
        .replayPlanStep(step, before, folders)
        .map((need) => `${step.title.text.en}: ${need}`);
    }),
    ...(steps.length === 0
      ? []
      : replay.checkFinalState(installedState(goal)).map((need) => `At the end: ${need}`)),
  ];
}

const apiHostPort = ({ endpoint }: Site): string =>
  `${urlHost(endpoint.host ?? '')}:${endpoint.port}`;

/** The context of the step in which a command runs. */
interface Moment {
  readonly need: ReplayNeed;
  /** Whether the API answers at `host:port`. */
  readonly answering: (server: string) => boolean;
  readonly folders: ReadonlyMap<string, Installed>;
  /** The design after the step. */
  readonly topology: Topology;
}

class Replay {
  readonly #nodes = new Map<string, ReplayNode>();
  readonly #programs: RunningHosts;
  readonly #own: OwnAddresses;
  readonly #settings = new Settings();
  /** The folder that was last copied to each host. */
  readonly #copied = new Map<string, Installed>();
  /** The files that each host has installed. */
  readonly #files = new Map<string, Installed>();
  /** The running design's files, for hosts that the plan gives no new ones. */
  readonly #start: Installed;
  /**
   * The design in the cluster's `kubeadm-config`, from which joining masters take their settings.
   */
  #kubeadm: Installed;
  /** Peer URL of the etcd member that was last looked up. */
  #member = '';

  /** The API endpoints of the running and the target design, used to resolve their DNS names. */
  readonly #dns: readonly Site['endpoint'][];

  /** Host addresses by name, as in the plan's script `on`. */
  readonly #addresses: ReadonlyMap<string, string>;

  readonly #apiAddressesOf = memoizeWeak(apiAddressesOf);

  constructor(from: Topology, goal: Topology, addresses: ReadonlyMap<string, string>) {
    this.#addresses = addresses;
    this.#own = new OwnAddresses(from);
    this.#start = installedState(from);
    this.#kubeadm = this.#start;
    this.#programs = new RunningHosts(this.#kubeadm);
    this.#dns = [this.#kubeadm, installedState(goal)].map(({ site }) => site.endpoint);
    const { site, sans } = this.#kubeadm;
    for (const at of [...site.controlPlanes, ...site.workers]) {
      this.#addNode(from, at, sans, at.controlPlane !== undefined);
    }
  }

  replayPlanStep(
    step: ChangeStep,
    before: Topology,
    folders: ReadonlyMap<string, Installed>,
  ): string[] {
    const unmet: string[] = [];
    const checkRequirement: ReplayNeed = (isMet, what) => {
      if (!isMet) unmet.push(what);
    };
    const { topology } = step;
    // A VIP handover starts the new endpoint first, so its commands see the design after the step.
    const answering = this.#apiProbeFor(step.kind === 'hand-over-vip' ? topology : before);
    const moment: Moment = { need: checkRequirement, answering, folders, topology };
    const failingChecks = (): string[] =>
      failingCheckCommands(shellCommandsOf(step.check), this.#currentState(folders));
    checkRequirement(shellCommandsOf(step.check).length > 0, 'its check has commands');
    checkRequirement(
      step.looks === true || failingChecks().length > 0,
      'its check fails before it',
    );
    for (const item of step.run) {
      const renumbered = 'byHand' in item && this.#own.applyManualTask(item);
      if (renumbered) this.#programs.changeAddress(...renumbered);
      for (const line of shellCommandsOf([item])) this.#simulateShellLine(line, moment);
      for (const vip of this.#programs.claimableVips()) {
        checkRequirement(!this.#own.has(vip), `no host has ${vip} as its own address`);
      }
    }
    for (const line of failingChecks()) checkRequirement(false, `its check passes: ${line}`);
    this.#programs.checkVips(checkRequirement);
    const after = this.#apiProbeFor(step.topology);
    for (const { name, own, servers, isListed } of this.#nodes.values()) {
      if (!isListed) continue;
      for (const [file, server] of Object.entries(servers)) {
        checkRequirement(
          after(server) || server === own,
          `${name} finds the API by ${file} at ${server}`,
        );
      }
    }
    return unmet;
  }

  /** Returns the ways in which the final state differs from the design `goal`. */
  checkFinalState(goal: Installed): string[] {
    const unmet: string[] = [];
    const checkRequirement: ReplayNeed = (isMet, what) => {
      if (!isMet) unmet.push(what);
    };
    this.#programs.checkFinalState(goal, checkRequirement);
    const { controlPlanes, loadBalancers, workers } = goal.site;
    const masterAddressesKey = ({ site }: Installed): string =>
      site.controlPlanes.map(addressOf).toSorted().join();
    for (const at of [...loadBalancers, ...controlPlanes]) {
      const files = this.#files.get(addressOf(at)) ?? this.#start;
      checkRequirement(
        masterAddressesKey(files) === masterAddressesKey(goal),
        `the files of ${at.name} have the final masters`,
      );
    }
    for (const at of [...controlPlanes, ...workers]) {
      const node = this.#nodes.get(addressOf(at));
      const isMaster = at.controlPlane !== undefined;
      checkRequirement(node?.isListed === true, `${at.name} is a node`);
      checkRequirement(
        (node?.own !== undefined) === isMaster,
        `${at.name} is a ${isMaster ? 'master' : 'worker'}`,
      );
    }
    const wanted = new Set([...controlPlanes, ...workers].map(addressOf));
    for (const [host, { name, isListed }] of this.#nodes) {
      checkRequirement(wanted.has(host) || !isListed, `${name} is no longer a node`);
    }
    return unmet;
  }

  #currentState(folders: ReadonlyMap<string, Installed>): ReplayState {
    return {
      address: (name) => this.#addresses.get(name) ?? name,
      own: this.#own,
      nodes: this.#nodes,
      programs: this.#programs,
      settings: this.#settings,
      hasFiles: (host, folder) => this.#files.get(host) === folders.get(folder),
    };
  }

  /** Whether the API of a design answers at `host:port`. */
  #apiProbeFor(topology: Topology): (server: string) => boolean {
    const open = this.#apiAddressesOf(topology);
    return (server) => {
      const [, host, port] = /^(.*):(\d+)$/.exec(server) ?? [];
      const led = this.#dns
        .filter((each) => each.host === host)
        .flatMap(({ addresses }) => addresses);
      return open.has(server) || led.some((address) => open.has(`${urlHost(address)}:${port}`));
    };
  }

  #simulateShellLine(line: string, moment: Moment): void {
    const { need, folders } = moment;
    const resolveAddress = (name: string): string => {
      need(
        name === everyWorker || this.#addresses.has(name) || canonicalIp(name) !== undefined,
        `the script on has ${name}`,
      );
      return this.#addresses.get(name) ?? name;
    };
    for (const [, at = '', folder = ''] of line.matchAll(/\.\/on (\S+) --send (files-\d+)\//g)) {
      const found = folders.get(folder);
      need(found !== undefined, `${folder} is written`);
      if (found !== undefined) this.#copied.set(resolveAddress(at), found);
    }
    const [, through = '', role, next = ''] =
      /\.\/on (\S+) '?\S+join-values\.sh( --worker)?'? \| \.\/on (?:--\w+ )*(\S+) \S+join\.sh/.exec(
        line,
      ) ?? [];
    for (const name of next === '' ? [] : next.split(',')) {
      this.#simulateKubeadmJoin(
        resolveAddress(through),
        resolveAddress(name),
        role === undefined,
        moment,
      );
    }
    this.#simulateEtcdMembership(line, need);
    for (const { name, command } of remoteCommands(line))
      this.#runCommand(resolveAddress(name), command, moment);
  }

  #simulateKubeadmJoin(through: string, next: string, isMaster: boolean, moment: Moment): void {
    const { need, answering, topology } = moment;
    const files = this.#files.get(next);
    need(this.#nodes.get(through)?.runsApiServer === true, `${through} can let others join`);
    need(!this.#nodes.has(next), `${next} is not a node yet`);
    need(files !== undefined, `${next} has its files`);
    const own = files?.site.hosts.find((each) => addressOf(each) === next);
    need((own?.controlPlane !== undefined) === isMaster, `${next} has the files of its role`);
    for (const { site } of [files ?? this.#kubeadm, this.#kubeadm]) {
      need(answering(apiHostPort(site)), `the API answers at ${apiHostPort(site)}`);
      this.#requireInCertificates(apiHostPort(site), need);
    }
    const at = installedState(topology).site.hosts.find((each) => addressOf(each) === next);
    if (at !== undefined) this.#addNode(topology, at, this.#kubeadm.sans, isMaster);
    this.#programs.joinNode(next, this.#kubeadm, isMaster, need);
    if (isMaster) this.#programs.startKubeVip(next);
  }

  #requireInCertificates(server: string, need: ReplayNeed): void {
    const host = server.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
    for (const { name, names, runsApiServer } of this.#nodes.values()) {
      need(!runsApiServer || names.has(host), `the certificate of ${name} has ${host}`);
    }
  }

  /** Simulates a command on one host, or on all workers. */
  #runCommand(host: string, command: string, moment: Moment): void {
    const { need } = moment;
    const node = this.#nodes.get(host);
    if (/^\S+\/install\.sh$/.test(command)) {
      const files = this.#copied.get(host);
      need(files !== undefined, `${host} has the files that it installs`);
      if (files !== undefined) {
        this.#files.set(host, files);
        this.#programs.install(host, files, need);
      }
    }
    if (command.includes('upload-config kubeadm')) {
      this.#kubeadm = this.#files.get(host) ?? this.#kubeadm;
    }
    const [, names] = /phase certs apiserver .*\),"(\S+) /.exec(command) ?? [];
    if (names !== undefined && node !== undefined) {
      node.names = new Set([...node.names, ...names.split(',')]);
    }
    this.#changeServerUrls(host, command, moment);
    this.#settings.applyCommand(host, command);
    const nodeNamed = (name: string | undefined): ReplayNode | undefined =>
      [...this.#nodes.values()].find((each) => each.name === name);
    const drained = nodeNamed(/ drain .*=10m ([^\s';]+)/.exec(command)?.[1]);
    if (drained !== undefined) {
      need(drained.own === undefined || drained.runsApiServer, `${drained.name} follows its drain`);
      drained.isDrained = true;
    }
    const deleted = nodeNamed(/ delete node (?:--ignore-not-found )?([^\s']+)/.exec(command)?.[1]);
    if (deleted !== undefined) deleted.isListed = false;
    if (
      node !== undefined &&
      command.includes(`kube-apiserver.yaml ${stoppedManifests}/`) &&
      !command.includes(startMaster)
    ) {
      node.runsApiServer = false;
    }
    if (command.includes('kubeadm reset')) {
      need(node !== undefined, `${host} is a node`);
      need(node?.isDrained === true && !node.isListed, `${host} has no pods any more`);
      this.#programs.resetNode(host, command, need);
      this.#nodes.delete(host);
    }
    this.#programs.simulateHostCommand(host, command, need);
  }

  #simulateEtcdMembership(line: string, need: ReplayNeed): void {
    this.#member = / grep -F "(https:\S+)"/.exec(line)?.[1] ?? this.#member;
    const [, added] = / member add .* --peer-urls "(\S+)"/.exec(line) ?? [];
    if (added !== undefined) this.#programs.addMember(added, need);
    if (line.includes(' member remove "$id"')) this.#programs.removeMember(this.#member);
  }

  /** Simulates a `sed` command that changes the server URL in kubeconfigs. */
  #changeServerUrls(host: string, command: string, { need, answering }: Moment): void {
    const [, old = '', wanted = '', confs = ''] =
      /sed -i \S*s#https:\/\/(\S+?)#https:\/\/(\S+?)#\S* (.+?) &&/.exec(command) ?? [];
    if (wanted === '') return;
    need(answering(wanted), `the API answers at ${wanted}`);
    this.#requireInCertificates(wanted, need);
    const workers = [...this.#nodes.values()].filter(({ own }) => own === undefined);
    const node = this.#nodes.get(host);
    const changed = host === everyWorker ? workers : node === undefined ? [] : [node];
    for (const { name, own, servers } of changed) {
      for (const [file, server] of Object.entries(servers)) {
        const isMeant = confs.endsWith('/*.conf') || confs.includes(file);
        if (isMeant && server === old.replaceAll('\\', '')) servers[file] = wanted;
        const keeps = own === undefined || file === 'admin.conf' || servers[file] === own;
        need(keeps, `${file} of ${name} names its own API server`);
      }
    }
  }

  /** Adds a node with the kubeconfigs and certificate names that kubeadm would give it. */
  #addNode({ cluster }: Topology, at: SiteHost, sans: readonly string[], isMaster: boolean): void {
    const front = apiHostPort(this.#kubeadm.site);
    const own = `${urlHost(at.address ?? at.name)}:${cluster.apiServerPort}`;
    this.#nodes.set(addressOf(at), {
      name: at.name,
      own: isMaster ? own : undefined,
      runsApiServer: isMaster,
      names: new Set([...sans, at.name, at.address ?? at.name]),
      servers: isMaster
        ? {
            'admin.conf': front,
            'kubelet.conf': own,
            'controller-manager.conf': own,
            'scheduler.conf': own,
          }
        : { 'kubelet.conf': front },
      isDrained: false,
      isListed: true,
    });
  }
}

/** Every `address:port` at which the design's API can be reached. */
function apiAddressesOf(topology: Topology): ReadonlySet<string> {
  const { site } = installedState(topology);
  const fronts = topology.endpoints.map(
    (each) => installedState({ ...topology, endpoints: [each] }).site,
  );
  return new Set([
    ...[site, ...fronts].flatMap(({ endpoint }) =>
      endpoint.addresses.map((address) => `${urlHost(address)}:${endpoint.port}`),
    ),
    ...site.loadBalancers.flatMap(({ address = '', loadBalancer }) =>
      loadBalancer === undefined ? [] : `${urlHost(address)}:${loadBalancer.port}`,
    ),
    ...site.controlPlanes.map(
      ({ address = '' }) => `${urlHost(address)}:${topology.cluster.apiServerPort}`,
    ),
  ]);
}

const shellCommandsOf = (items: readonly PlanItem[]): string[] =>
  items.flatMap((item) => ('commands' in item ? item.commands : []));
