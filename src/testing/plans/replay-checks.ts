import type { OwnAddresses } from './replay-addresses.ts';
import { RunningHosts } from './replay-hosts.ts';

/** The simulated state of a master or worker while a plan is replayed. */
export interface ReplayNode {
  readonly name: string;
  /** The API server on this host, as `host:port`. Undefined on a worker. */
  readonly own: string | undefined;
  runsApiServer: boolean;
  /** Names in the certificate of its API server. */
  names: ReadonlySet<string>;
  /** The API server that each kubeconfig names, by file. */
  readonly servers: Record<string, string>;
  isDrained: boolean;
  isListed: boolean;
}

/**
 * The simulated cluster against which a step's checks are evaluated. Hosts are keyed by address.
 */
export interface ReplayState {
  readonly address: (name: string) => string;
  readonly own: OwnAddresses;
  readonly nodes: ReadonlyMap<string, ReplayNode>;
  readonly programs: RunningHosts;
  readonly settings: Settings;
  readonly hasFiles: (host: string, folder: string) => boolean;
}

export const everyWorker = '"$workers"';

/** Extracts the `./on HOSTS COMMAND` calls from a shell line, one entry per host. */
export function remoteCommands(line: string): { name: string; command: string }[] {
  const calls = line.matchAll(
    /\.\/on (?:--\w+ )*([^\s-]\S*) (?:[a-z]+="\$[a-z]+" )*('(?:[^']|'\\'')*'|\S+)/g,
  );
  return Array.from(calls).flatMap(([, names = '', command = '']) =>
    names.split(',').map((name) => ({ name: name.replaceAll("'", ''), command })),
  );
}

/**
 * Pairs of patterns: `sets` matches a command that sets a value on a host, and `asks` the check
 * that verifies it.
 */
const values: readonly { readonly sets: RegExp; readonly asks: RegExp }[] = [
  { sets: /#--etcd-servers=(https[^#\s]+)#/, asks: /--etcd-servers=\/\/p.* -xF "(\S+)"/ },
  { sets: /sh -s install (\d+\.\d+)\S* kubeadm/, asks: /gitVersion\.\*v(\d+\.\d+)/ },
  { sets: /^'sh -s (\d[\d.]+)'/, asks: /endpoint status \| grep -F \S+ (\d[\d.]+),/ },
  { sets: /(cp) \S+kube-vip\.yaml/, asks: /cmp \S+kube-vip\.yaml/ },
  {
    sets: /upgrade node phase (control-plane)/,
    asks: /grep -F -e \S+ \S+manifests\/(?:kube-|etcd)/,
  },
  { sets: /(cp) -p \S+ \S+\.applied/, asks: /cmp \S+ \S+\.applied/ },
  { sets: /systemctl (restart) etcd/, asks: /ExecMainStartTimestamp/ },
  { sets: /systemctl (poweroff)/, asks: /ls \S+boot-before-move/ },
];

/** Records which {@link values} the commands have set on each host. */
export class Settings {
  readonly #known = new Map<string, string>();

  applyCommand(host: string, command: string): void {
    for (const [at, { sets }] of values.entries()) {
      const [, value] = sets.exec(command) ?? [];
      if (value !== undefined) this.#known.set(`${host} ${at}`, value);
    }
    const [, kubelet] = /sh -s install (\d+\.\d+)\S* kubelet/.exec(command) ?? [];
    if (kubelet !== undefined) this.#known.set(`${host} kubelet`, kubelet);
  }

  passesCheck(host: string, command: string): boolean {
    return values.every(({ asks }, at) => {
      const [found, wanted] = asks.exec(command) ?? [];
      const known = this.#known.get(`${host} ${at}`);
      return found === undefined || (known !== undefined && known === (wanted ?? known));
    });
  }

  kubeletVersionOn(host: string): string | undefined {
    return this.#known.get(`${host} kubelet`);
  }
}

/**
 * Returns the lines of a check that fail on the simulated cluster. Unrecognised commands pass, so
 * `replayPlan` reports a check with only those as passing too early.
 */
export function failingCheckCommands(lines: readonly string[], state: ReplayState): string[] {
  let sent = '';
  return lines.filter((line) => {
    sent = / --send (files-\d+)\//.exec(line)?.[1] ?? sent;
    const remote = remoteCommands(line).map(({ name, command }) => ({
      host: state.address(name),
      command,
    }));
    const hosts = remote.map(({ host }) => host);
    const onHosts = remote.every(({ host, command }) =>
      command.includes('install.sh --check')
        ? state.hasFiles(host, sent)
        : checkPassesOnHost(host, command, state),
    );
    return !onHosts || !checkPassesLocally(line, hosts, state);
  });
}

/**
 * Evaluates the part of a check that runs on the operator's computer: whether etcd lists a member,
 * or a host holds the VIP.
 */
function checkPassesLocally(
  line: string,
  hosts: readonly string[],
  { programs }: ReplayState,
): boolean {
  const [, not, member] = /(! )?echo "\$members" \| grep -F "(\S+)"/.exec(line) ?? [];
  if (member !== undefined) return programs.hasMember(member) === (not === undefined);
  const [, vip, count] = /address show to ([^']+)'.* -eq (\d) /.exec(line) ?? [];
  if (vip === undefined) return true;
  const isHeld = hosts.some((host) => {
    const { keepalived = '', kubeVip } = programs.programsOn(host);
    return [...keepalived.split(','), kubeVip].includes(vip);
  });
  return isHeld === (count === '1');
}

function checkPassesOnHost(host: string, command: string, state: ReplayState): boolean {
  const { nodes, programs, settings } = state;
  const listed = [...nodes].filter(([, { isListed }]) => isListed);
  const hostOfNode = (name: string): string | undefined =>
    listed.find(([, node]) => node.name === name)?.[0];
  const asked =
    host === everyWorker
      ? listed.flatMap(([, node]) => (node.own === undefined ? [node] : []))
      : [nodes.get(host)];
  const rules: readonly [RegExp, (first: string, second: string) => boolean][] = [
    [
      /condition=Ready \S+ (node\/[^']+)/,
      (names) => names.split(' ').every((name) => hostOfNode(name.slice('node/'.length))),
    ],
    [/--ignore-not-found -o name ([^)]+)\) && echo/, (names) => !names.split(' ').some(hostOfNode)],
    [
      /--no-headers ([^|]+) \|.* Ready\.\* v(\d+\.\d+)/,
      (names, version) =>
        names
          .split(' ')
          .every((name) => settings.kubeletVersionOn(hostOfNode(name) ?? '') === version),
    ],
    [/address show to (\S+) \| grep -q inet/, (address) => state.own.has(address)],
    [/8404\/alive/, () => programs.programsOn(host).balancer !== undefined],
    [/"\$held" \| grep/, () => programs.programsOn(host).keepalived === undefined],
    [/"\$ports" \| grep (?:haproxy|nginx)/, () => programs.programsOn(host).balancer === undefined],
    [/ls \S+kube-vip\.yaml/, () => programs.programsOn(host).kubeVip !== undefined],
    [/is-active keepalived/, () => programs.programsOn(host).keepalived !== undefined],
    [/\[ ! -e \S+node-proxy\.yaml/, () => programs.programsOn(host).proxy !== true],
    [/https:\/\/127\.0\.0\.1:\d+\/readyz/, () => programs.programsOn(host).proxy === true],
    [/-check(?:host|ip) (\S+)/, (name) => nodes.get(host)?.names.has(name) === true],
    [
      /server: https:\/\/([^']+)'\S* \/etc\/kubernetes\/(\w+\.conf)/,
      (server, file) => asked.every((node) => node?.servers[file] === server),
    ],
  ];
  return (
    settings.passesCheck(host, command) &&
    rules.every(([pattern, passes]) => {
      const [found, first = '', second = ''] = pattern.exec(command) ?? [];
      return found === undefined || passes(first, second);
    })
  );
}
