import { ownBindReason } from '../../../design/model/provenance/faults.ts';
import { installerOf, isPlainKubeadm } from '../../../design/model/control-plane/installer.ts';
import {
  hasProxy,
  loadBalancerSettings,
} from '../../../design/model/load-balancing/load-balancer-settings.ts';
import type { Localized } from '../../../design/model/message.ts';
import type { FailureDomain, Topology } from '../../../design/model/topology.ts';
import type { UnknownFact } from '../../../design/model/provenance/unknown-facts.ts';
import { requiredFileLimit } from '../../../verdict/diagnostics/support/connections.ts';
import type { Evidence } from './evidence.ts';

// Handles values that the files do not state, and for which a default would give a false verdict.

const ownBind: Localized = {
  en: 'each master has its own bind-address. The exported kubeadm files omit it, so with those files the API servers listen on all addresses.',
};

interface Settled {
  readonly topology: Topology;
  readonly unknown: readonly UnknownFact[];
}

/**
 * Handles load balancer and etcd settings that the files do not state: assumes values, marks them
 * as unknown or adds waivers.
 */
export function withUnstatedSettings(evidence: Evidence, drawn: Topology): Settled {
  const zones = withBalancerZones(evidence, drawn);
  const limits = withFileLimits(zones.topology);
  return {
    topology: withKubeVipWaivers(evidence, withPortClashWaivers(evidence, limits.topology)),
    unknown: [...zones.unknown, ...limits.unknown, ...unknownEtcdFacts(evidence, drawn)],
  };
}

/**
 * Returns the etcd settings that are unknown. An inventory, a member list or an API server's config
 * does not show etcd's flags.
 */
function unknownEtcdFacts({ etcd }: Evidence, { etcdClusters }: Topology): UnknownFact[] {
  const hasQuota = etcd.some(
    ({ hasAllOptions, settings }) => hasAllOptions ?? settings.quotaBackendBytes !== undefined,
  );
  const isOpen = etcd.some(({ settings }) => Object.values(settings).includes(undefined));
  return etcdClusters.flatMap(({ id: element }) => [
    ...(hasQuota ? [] : [{ fact: 'etcd-quota' as const, element }]),
    ...(isOpen ? [{ fact: 'settings' as const, element }] : []),
  ]);
}

/**
 * Sets the zones of a cloud load balancer. In a design, no zones means all zones, so they are
 * marked as unknown if no file states them.
 */
function withBalancerZones({ cloudBalancers: [fact] }: Evidence, topology: Topology): Settled {
  const balancer = topology.endpoints.find(({ kind }) => kind === 'cloud-lb');
  if (fact === undefined || balancer === undefined) return { topology, unknown: [] };
  const drawn = topology.failureDomains.filter(({ kind }) => kind === 'zone');
  const element = balancer.id;
  const unknown: UnknownFact[] = [
    ...(fact.settings.port === undefined ? [{ fact: 'settings' as const, element }] : []),
    ...(fact.zones === undefined && drawn.length > 1
      ? [{ fact: 'balancer-zones' as const, element }]
      : []),
  ];
  const names = fact.zones ?? [];
  const isEverywhere = drawn.every(({ name }) => names.includes(name));
  if (names.length === 0 || isEverywhere) return { topology, unknown };
  const added = names
    .filter((name) => drawn.every((zone) => zone.name !== name))
    .map((name, at): FailureDomain => ({
      id: `zone-${drawn.length + at + 1}`,
      kind: 'zone',
      name,
    }));
  const zones = [...drawn, ...added].flatMap(({ id, name }) => (names.includes(name) ? id : []));
  return {
    topology: {
      ...topology,
      failureDomains: [...topology.failureDomains, ...added],
      endpoints: topology.endpoints.map((each) => (each === balancer ? { ...each, zones } : each)),
    },
    unknown,
  };
}

/**
 * Raises `fileLimit` if Quorate's default is too low for a load balancer's connections, and marks
 * it as unknown. The real limit is in the systemd unit, not in the config.
 */
function withFileLimits(topology: Topology): Settled {
  const unknown: UnknownFact[] = [];
  const components = topology.components.map((each) => {
    if (each.kind !== 'load-balancer' || !hasProxy(each) || each.fileLimit !== undefined)
      return each;
    const { maxConnections, fileLimit: usual } = loadBalancerSettings(each);
    const fileLimit = requiredFileLimit(each, maxConnections);
    if (fileLimit <= usual) return each;
    unknown.push({ fact: 'file-limit', element: each.id });
    return { ...each, fileLimit };
  });
  return { topology: { ...topology, components }, unknown };
}

/**
 * Waives `lb/port-clash` if a load balancer binds the VIP and the API server binds the host's
 * address, so both can use one port. The design has no property for that bind address.
 */
function withPortClashWaivers(evidence: Evidence, topology: Topology): Topology {
  const bound = evidence.clusters.find(({ bindsOwnAddress }) => bindsOwnAddress);
  if (bound === undefined) return topology;
  const { components, cluster, checks } = topology;
  if (isPlainKubeadm(cluster)) evidence.addNote(bound.at, ownBind);
  const waivers = components
    .filter(
      (each) =>
        each.kind === 'load-balancer' &&
        each.bindTo === 'vip' &&
        each.port === cluster.apiServerPort &&
        components.some(({ kind, host }) => kind === 'control-plane' && host === each.host),
    )
    .map(({ id }) => ({
      rule: 'lb/port-clash',
      element: id,
      severity: 'off' as const,
      reason: ownBindReason,
    }));
  return { ...topology, checks: { ...checks, waivers: [...checks.waivers, ...waivers] } };
}

/** Waives `lb/kube-vip-stays` for each VIP whose manifests all use the API server on their own host. */
function withKubeVipWaivers({ virtualAddresses }: Evidence, topology: Topology): Topology {
  const { cluster, endpoints, checks } = topology;
  if (installerOf(cluster).outlivedByKubeVip !== true) return topology;
  const vipUsesLocalApi = (address: string): boolean => {
    const answers = virtualAddresses
      .filter(({ settings }) => settings.address === address)
      .map(({ usesLocalApi }) => usesLocalApi);
    return answers.includes(true) && !answers.includes(false);
  };
  const waivers = endpoints
    .filter(
      (each) =>
        each.kind === 'kube-vip' && each.members.length > 1 && vipUsesLocalApi(each.address),
    )
    .map(({ id }) => ({
      rule: 'lb/kube-vip-stays',
      element: id,
      severity: 'off' as const,
      reason: 'The imported manifest of kube-vip uses only the API server on its own host.',
    }));
  return { ...topology, checks: { ...checks, waivers: [...checks.waivers, ...waivers] } };
}
