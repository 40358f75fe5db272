import { mainLocationKind } from '../design/graph/domains.ts';
import { configuredEndpointAddress } from '../design/graph/endpoint-target.ts';
import { domainOfKind, type TopologyIndex } from '../design/graph/topology-index.ts';
import { vipHostsOf } from '../design/graph/virtual-ips.ts';
import { cidrContains, parseCidr } from '../design/model/network/ip.ts';
import { isPlaceholderSubnet } from '../design/model/provenance/placeholders.ts';
import { hasHolders } from '../design/model/schema/endpoint-traits.ts';
import type { FailureDomain, Host } from '../design/model/topology.ts';
import { memoizeWeak } from '../design/model/utils/memoize.ts';
import { pictureName } from '../picture/drawn/names.ts';
import type { Inline } from './blocks/inline.ts';

/**
 * One end of a connection: a host, an endpoint, a service, a server outside the design or a multicast
 * group.
 */
export interface End {
  readonly id: string;
  readonly name: string;
  readonly addresses: readonly string[];
  /** Shown instead of `name`. */
  readonly label?: Inline;
}

/** The end for a host or an endpoint. */
export function connectionEndOf(index: TopologyIndex, id: string): End {
  const host = index.hosts.get(id);
  if (host !== undefined) return { id, name: pictureName(host), addresses: host.addresses };
  const endpoint = index.endpoints.get(id);
  const address = (endpoint && configuredEndpointAddress(endpoint)) ?? '';
  return {
    id,
    name: pictureName(endpoint ?? { id, name: '' }),
    addresses: address === '' ? [] : [address],
  };
}

/** The sites in which an end can be. Empty if the design does not say. */
export function sitesOfEnd(index: TopologyIndex, { id, addresses }: End): FailureDomain[] {
  const [host, endpoint] = [index.hosts.get(id), index.endpoints.get(id)];
  if (host) return sitesOfAll(index, [host]);
  if (endpoint && hasHolders(endpoint)) return sitesOfAll(index, vipHostsOf(index, endpoint));
  return [...new Set(addresses.flatMap((each) => sitesOfAddress(index, each)))];
}

/**
 * The sites of the smallest stated subnet around an address or a subnet. A guessed subnet does not
 * count, because a wrong site would drop a row from the firewall request.
 */
export function sitesOfAddress(index: TopologyIndex, text: string): readonly FailureDomain[] {
  const inner = parseCidr(text)?.prefixLength ?? Infinity;
  const [address = ''] = text.split('/');
  return (
    locatedSubnets(index).find(
      ({ cidr, prefixLength }) => prefixLength <= inner && cidrContains(cidr, address),
    )?.sites ?? []
  );
}

/** Empty if one of them is in no site. */
function sitesOfAll(
  index: TopologyIndex,
  placed: readonly Pick<Host, 'failureDomain'>[],
): FailureDomain[] {
  const sites = new Set(placed.map((each) => domainOfKind(index, each, mainLocationKind(index))));
  return sites.has(undefined) ? [] : [...sites].filter((site) => site !== undefined);
}

const locatedSubnets = memoizeWeak((index: TopologyIndex) =>
  index.topology.network.hostSubnets
    .flatMap((subnet) => {
      const { cidr, failureDomain, stretched } = subnet;
      const { prefixLength } = parseCidr(cidr) ?? {};
      if (prefixLength === undefined || isPlaceholderSubnet(subnet)) return [];
      const hosts = index.topology.hosts.filter(({ addresses }) =>
        addresses.some((each) => cidrContains(cidr, each)),
      );
      const stated = sitesOfAll(index, [{ failureDomain }])[0] ? [{ failureDomain }] : [];
      const sites = sitesOfAll(index, [...stated, ...hosts]);
      return { cidr, prefixLength, sites: stretched && !sites[1] ? [] : sites };
    })
    .toSorted((a, b) => b.prefixLength - a.prefixLength),
);
