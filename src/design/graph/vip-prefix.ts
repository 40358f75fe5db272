import {
  addressBits,
  canonicalIp,
  cidrContains,
  ipFamily,
  parseCidr,
} from '../model/network/ip.ts';
import { isPlaceholderSubnet } from '../model/provenance/placeholders.ts';
import { isRunningCluster } from '../model/provenance/running-cluster.ts';
import type { Topology } from '../model/topology.ts';
import { ASSUMED_PREFIX } from './virtual-ips.ts';

interface Vip {
  readonly address: string;
  readonly prefixLength?: number | undefined;
}

/**
 * The prefix length that the user gave: that of `vip` or of its smallest host subnet, whichever is
 * longer. With a shorter one, the holder would look for neighbouring subnets on its own link.
 */
export function statedPrefixLength(design: Topology, vip: Vip): number | undefined {
  const own = vip.prefixLength;
  const lengths = design.network.hostSubnets.flatMap((each) =>
    cidrContains(each.cidr, vip.address) && !isPlaceholderSubnet(each)
      ? (parseCidr(each.cidr)?.prefixLength ?? [])
      : [],
  );
  if (own !== undefined && own <= addressBits(ipFamily(vip.address))) lengths.push(own);
  return lengths.length > 0 ? Math.max(...lengths) : undefined;
}

/**
 * The `ADDRESS/LENGTH` that keepalived adds for `vip`. Without a stated length it is /32 or /128,
 * which adds no route. A guess that is too wide would cut the holder off from neighbouring subnets.
 */
export function vipWithPrefix(design: Topology, vip: Vip): string {
  const length = statedPrefixLength(design, vip) ?? addressBits(ipFamily(vip.address));
  return `${canonicalIp(vip.address) ?? vip.address}/${length}`;
}

/**
 * Whether `address/length` on a host matches a VIP for which `design` states no prefix. That is /32
 * or /128, and the `ASSUMED_PREFIX`, with which many clusters were installed.
 */
export function isDefaultVipPrefix(design: Topology, address: string, length?: number): boolean {
  const family = ipFamily(address);
  if (family === undefined || (length !== addressBits(family) && length !== ASSUMED_PREFIX[family]))
    return false;
  return design.endpoints.some(
    (each) =>
      each.kind === 'vip' &&
      canonicalIp(each.address) === canonicalIp(address) &&
      statedPrefixLength(design, each) === undefined,
  );
}

/** Drops each `prefixLength` of a `running` cluster that `isDefaultVipPrefix` for `design`. */
export function withoutDefaultVipPrefixes(running: Topology, design: Topology): Topology {
  if (!isRunningCluster(running)) return running;
  const endpoints = running.endpoints.map((each) => {
    if (each.kind !== 'vip') return each;
    const { prefixLength, ...rest } = each;
    return isDefaultVipPrefix(design, each.address, prefixLength) ? rest : each;
  });
  return endpoints.every((each, at) => each === running.endpoints[at])
    ? running
    : { ...running, endpoints };
}
