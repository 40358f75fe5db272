import { programFailureIds } from '../../../design/graph/program-parts.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { folderOfHost } from '../../../design/model/control-plane/installer-paths.ts';
import { limits, type Host, type Topology } from '../../../design/model/topology.ts';
import type { Fact, FileLine, StateFact } from '../facts.ts';
import { Evidence, isNodeLocal } from './evidence.ts';
import { formatFileLine, type KnownHost } from './known-hosts.ts';

type HostFault = NonNullable<Host['faults']>[number];

const proxies = ['haproxy', 'nginx'];

/**
 * Finds the host that a state describes. Names are tried before addresses, because several hosts
 * can have one address.
 */
const hostOf = (evidence: Evidence, { of }: StateFact): KnownHost | undefined =>
  [...of.names, ...of.addresses].map((each) => evidence.findHost(each)).find(Boolean);

/**
 * Adds faults from the collected state of each host, such as a stopped or missing program. A
 * program counts only if the design needs it on that host.
 */
export function withHostStateFaults(
  evidence: Evidence,
  topology: Topology,
  ids: ReadonlyMap<KnownHost | undefined, string>,
): Topology {
  const index = indexTopology(topology);
  const faults = new Map<string, HostFault[]>();
  for (const states of [evidence.states, hostStatesFromManifests(evidence)]) {
    const usual = new Set(states.flatMap(({ programs }) => [...(programs?.keys() ?? [])]));
    for (const state of states) {
      const { at, fault, programs } = state;
      const id = ids.get(hostOf(evidence, state));
      if (id === undefined) continue;
      const addFault = (kind: HostFault['kind'], about?: string): void => {
        const own = faults.get(id) ?? index.hosts.get(id)?.faults ?? [];
        // Skips duplicates, because the same cluster-wide lists are collected on each master.
        if (own.some((each) => each.kind === kind && each.about === about)) return;
        const place = (fault ? formatFileLine(at) : at.file).slice(-limits.name);
        faults.set(id, [...own, { kind, place, ...(about && { about }) }]);
      };
      if (fault === 'haproxy-rejects' && !programFailureIds(index, id, 'haproxy')[0]) continue;
      if (fault !== undefined) addFault(fault, state.about);
      if (programs === undefined) continue;
      // A stopped k3s also stops its etcd. With `disable-etcd` on some servers, the design shows
      // etcd as external, but it still runs inside k3s.
      if (
        programs.get('k3s') === 'stopped' &&
        evidence.machines.some(({ lacksEtcd }) => lacksEtcd) &&
        programFailureIds(index, id, 'etcd').length > 0
      )
        addFault('program-stopped', 'etcd');
      const hasVip = evidence.virtual.size > 0;
      if (programs.get('kube-vip') === 'process' && !hasVip)
        evidence.leaveOut(at, 'unfound', 'kube-vip');
      // If HAProxy or NGINX runs, the other is not reported as stopped or missing: its config may
      // be a leftover.
      const hasProxy = proxies.some((each) => programs.get(each) === 'runs');
      const isBalancer = index.loadBalancers.some(({ host }) => host === id);
      for (const program of usual) {
        const isProxy = proxies.includes(program);
        if ((isProxy && hasProxy) || programFailureIds(index, id, program).length === 0) continue;
        if (programs.get(program) === 'stopped') addFault('program-stopped', program);
        // A missing proxy is a fault only on a load balancer, because not every installer gives
        // each node a proxy.
        else if (!programs.has(program) && (isBalancer || !isProxy))
          addFault('program-missing', program);
      }
    }
  }
  const hosts = topology.hosts.map((host) =>
    faults.has(host.id) ? { ...host, faults: faults.get(host.id) } : host,
  );
  return { ...topology, hosts };
}

/**
 * Infers the running programs of each master from the static pod manifests in its folder. Used only
 * if `collect.sh` recorded no programs.
 */
function hostStatesFromManifests(evidence: Evidence): StateFact[] {
  const folderOf = ({ file }: FileLine): string | undefined =>
    folderOfHost(file, ['pods', 'configs', 'unit']) ??
    /^(.*\/)(?<!server\/)manifests\/[^/]+$/.exec(file)?.[1];
  const pods = [
    ...evidence.etcd.flatMap(({ at, hasAllOptions }) =>
      hasAllOptions ? { at, name: 'etcd' } : [],
    ),
    ...evidence.virtualAddresses.flatMap(({ at, by }) =>
      by === 'kube-vip' ? { at, name: by } : [],
    ),
  ];
  if (evidence.states.some(({ programs }) => programs)) return [];
  return evidence.machines.flatMap(({ at, machine, roles }): StateFact[] => {
    const folder = roles.includes('control-plane') ? folderOf(at) : undefined;
    if (folder === undefined) return [];
    const own = pods.filter((pod) => folderOf(pod.at) === folder);
    const programs = new Map(own.map(({ name }) => [name, 'runs' as const]));
    return [{ kind: 'state', at: { ...at, file: folder }, of: machine, programs }];
  });
}

/**
 * Adds load balancers whose collected state lacks keepalived as VRRP peers, so that it is reported
 * as missing there. With unicast, the configs already list the peers.
 */
export function withMissingVrrpPeers(facts: readonly Fact[]): readonly Fact[] {
  if (!facts.some(({ kind }) => kind === 'state')) return facts;
  const evidence = new Evidence(facts);
  const [vip] = evidence.virtualAddresses;
  if (vip?.by !== 'keepalived' || vip.peers.length > 0) return facts;
  const balancers = evidence.proxies.flatMap(
    (each) => (!isNodeLocal(each) && evidence.machineOfProxy(each)) || [],
  );
  const peers = evidence.states
    .filter((state) => balancers.some((each) => each === hostOf(evidence, state)))
    .flatMap(({ of, programs }) => (programs?.has('keepalived') === false ? [of] : []));
  return facts.map((fact) => (fact === vip ? { ...vip, peers } : fact));
}
