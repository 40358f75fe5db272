import type { Fault } from '../../../design/model/provenance/faults.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import type { ProxyFact, VirtualAddressFact } from '../facts.ts';
import type { Evidence } from './evidence.ts';
import { formatFileLine, type KnownHost } from './known-hosts.ts';

/**
 * Returns a fault if the API certificate lacks the VIP `address`. kubeadm includes only the API
 * endpoint, the master's own names and `certSANs`.
 */
export function missingCertificateNames(
  evidence: Evidence,
  address: string,
): Fault<'not-in-certificate'>[] {
  const own = missingTlsSanFaults(evidence, address);
  if (own.length > 0) return own;
  const configs = evidence.clusters.filter(
    ({ certificateNames }) => certificateNames !== undefined,
  );
  const [config] = configs;
  const isIncluded = configs.some(({ certificateNames = [] }) =>
    certificateNames.some((name) => canonicalIp(name) === address),
  );
  return config === undefined || isIncluded
    ? []
    : [{ kind: 'not-in-certificate', place: formatFileLine(config.at), about: address }];
}

/**
 * Returns a fault for each k3s or RKE2 server whose `tls-san` lacks `address`. A server's entries
 * can be spread over several files.
 */
function missingTlsSanFaults(evidence: Evidence, address: string): Fault<'not-in-certificate'>[] {
  const servers = [...evidence.masters].flatMap((master) => {
    const files = evidence.machines.filter(
      (fact) => fact.certificateNames && evidence.machineOf(fact.machine) === master,
    );
    const names = files.flatMap(({ certificateNames = [] }) => certificateNames);
    return files.slice(0, 1).map(({ at }) => ({ at, names }));
  });
  // Any name that is not a known host counts, because it may be the VIP's DNS name or a variable.
  const mayBeVip = (name: string): boolean =>
    canonicalIp(name) === address || (canonicalIp(name) === undefined && !evidence.findHost(name));
  return servers.flatMap(({ at, names }) =>
    names.some(mayBeVip)
      ? []
      : { kind: 'not-in-certificate' as const, place: formatFileLine(at), about: address },
  );
}

/**
 * Returns a fault if the load balancer of a VIP holder binds only other addresses. A DNS name is no
 * fault, because it may resolve to the VIP.
 */
export function notBoundToVipFaults(
  evidence: Evidence,
  host: KnownHost,
  { at, boundTo, isForVip }: ProxyFact,
): Fault<'not-on-vip'>[] {
  const isHolder = evidence.virtualAddresses.some(
    ({ by, machine }) => by === 'keepalived' && machine && evidence.machineOf(machine) === host,
  );
  const mayBeVip =
    !isForVip && boundTo.map(canonicalIp).some((ip) => !ip || evidence.virtual.has(ip));
  // No fault with LVS, which can forward from the VIP to the host's own address.
  const hasLvs = evidence.proxies.some(({ settings }) => settings.software === 'lvs');
  const [about] = boundTo;
  const isKnown = evidence.virtualAddresses.every(({ settings }) =>
    canonicalIp(settings.address ?? ''),
  );
  return about !== undefined && isHolder && isKnown && !mayBeVip && !hasLvs
    ? [{ kind: 'not-on-vip', place: formatFileLine(at), about }]
    : [];
}

/**
 * Returns a fault if kube-vip and kube-proxy both use IPVS. kube-proxy deletes IPVS entries that it
 * did not create, unless their addresses are excluded.
 */
export function sharedIpvsFaults(
  { clusters }: Evidence,
  facts: readonly VirtualAddressFact[],
  address: string,
): Fault<'shared-ipvs'>[] {
  const proxy = clusters.find(({ cleansIpvs }) => cleansIpvs);
  const vip = facts.find(({ usesIpvs }) => usesIpvs);
  if (proxy === undefined || vip === undefined) return [];
  const about = `${address}/${address.includes(':') ? 128 : 32}`;
  return [
    { kind: 'shared-ipvs', place: `${formatFileLine(vip.at)}, ${formatFileLine(proxy.at)}`, about },
  ];
}
