import { canonicalIp, ipFamily } from '../../../design/model/network/ip.ts';
import type { ProxyFact, VirtualAddressFact } from '../facts.ts';
import { isLoopback } from '../text/address-port.ts';
import { hasPlaceholder } from '../text/placeholder.ts';
import type { Evidence } from './evidence.ts';
import type { KnownHost } from './known-hosts.ts';

/** The ports of etcd, the kubelet, the controller manager and the scheduler. */
const portsOfMasters: ReadonlySet<unknown> = new Set([2379, 2380, 10250, 10257, 10259]);

/**
 * Marks the `bind` lines that do not fit their host. One that fails keeps all of HAProxy from
 * starting, and `haproxy -c` does not notice it.
 * @param isOnVip whether the API is bound to a VIP, so that the verdict asks about `ip_nonlocal_bind`
 */
export function markUnfitBinds(
  evidence: Evidence,
  machine: KnownHost,
  { at, binds = [], settings }: ProxyFact,
  isOnVip: boolean,
): void {
  const { virtual } = evidence;
  for (const { host, port, line, words } of binds) {
    const place = { ...at, line };
    const isTaken =
      portsOfMasters.has(port) || (port === evidence.apiServerPort && port !== settings.port);
    if (isTaken && evidence.masters.has(machine))
      evidence.leaveOut(place, 'rejected', `bind :${port}`);
    if (!host || isLoopback(host) || hasPlaceholder(host) || words.includes('transparent'))
      continue;
    const owner = evidence.findHost(host);
    const isForeign = virtual.has(canonicalIp(host) ?? '')
      ? !isOnVip
      : owner !== machine && machine.addresses.length > 0;
    if (isForeign) evidence.leaveOut(place, 'foreign-address', `bind ${host}`);
  }
  // `*` means all IPv4 addresses, and `v6only` excludes them.
  const ofApi = binds.filter(({ port }) => port === settings.port);
  const misses = (vip: string): boolean =>
    ofApi.every(({ host, words }) =>
      ipFamily(vip) === 'IPv6' ? !host && !words[1]?.includes('::') : words.includes('v6only'),
    );
  if (ofApi[0] && virtual.size > 0 && [...virtual].every(misses))
    evidence.leaveOut({ ...at, line: ofApi[0].line }, 'other-family', [...virtual][0]);
}

/** Marks the settings in which a host of a VIP differs from the first one. */
export function markUnlikeHolders(evidence: Evidence, facts: readonly VirtualAddressFact[]): void {
  const first = facts.find(({ mustMatch }) => mustMatch)?.mustMatch;
  for (const { at, mustMatch = {} } of facts)
    for (const [keyword, [value, line = at.line]] of Object.entries(mustMatch))
      if (value !== undefined && value !== (first?.[keyword]?.[0] ?? value))
        evidence.leaveOut({ ...at, line }, 'unlike-holders', keyword);
}
