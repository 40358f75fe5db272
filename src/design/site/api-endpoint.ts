import { apiEndpointOf, apiNameOf, endpointPort } from '../graph/endpoint-target.ts';
import { backendsOf, controlPlaneBackendsOf, type TopologyIndex } from '../graph/topology-index.ts';
import { isPlainKubeadm } from '../model/control-plane/installer.ts';
import { canonicalIp } from '../model/network/ip.ts';
import type { Endpoint } from '../model/topology.ts';
import type { SiteHost } from './site-host.ts';

/** The API endpoint that every client, kubelet and kubeconfig of the cluster uses. */
export interface ApiEndpoint {
  /** DNS name or address. Undefined if the design has neither. */
  readonly host: string | undefined;
  readonly port: number;
  /**
   * The IP addresses behind the endpoint: that of the VIP, otherwise those of the load balancers or
   * masters.
   */
  readonly addresses: readonly string[];
  /**
   * The name or address of the design's endpoint, load balancer or master. The fallback for `host`
   * if `cluster.endpoint` is empty.
   */
  readonly drawn: string | undefined;
  /** The endpoint in the design, or undefined if it has only load balancers or masters. */
  readonly endpoint: Endpoint | undefined;
}

const LABEL = '[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?';
const DNS_NAME = new RegExp(`^${LABEL}(?:\\.${LABEL})*$`);

/** Returns a DNS name in lower case, or undefined. Digits and dots alone are not a name. */
export function dnsName(text: string): string | undefined {
  const name = text.trim().toLowerCase();
  return name.length <= 253 && DNS_NAME.test(name) && !/^[\d.]+$/.test(name) ? name : undefined;
}

/** Returns a DNS name or an address in canonical form. Undefined if the text is neither. */
export function dnsNameOrIp(text: string): string | undefined {
  return canonicalIp(text.trim()) ?? dnsName(text);
}

/**
 * Returns the API endpoint: the endpoint that clients use, otherwise the load balancers, otherwise
 * the masters. With kubeadm and a proxy on each node, it is always a name, which workers resolve to
 * their proxy and masters to themselves. Other installers need no such name and get the endpoint of
 * outside clients.
 */
export function resolveApiEndpoint(
  index: TopologyIndex,
  hostById: ReadonlyMap<string, SiteHost>,
): ApiEndpoint {
  const { cluster, endpoints } = index.topology;
  const used = apiEndpointOf(index);
  const hasOwnProxy = used?.kind === 'node-proxy' && !isPlainKubeadm(cluster);
  const endpoint =
    (hasOwnProxy ? endpoints.find((each) => each.kind !== 'node-proxy') : undefined) ?? used;
  const reachedAt = addressesAndNameOf(index, endpoint, hostById);
  const drawn = reachedAt.name ?? reachedAt.addresses[0];
  const read = endpoint?.kind === 'node-proxy' && isPlainKubeadm(cluster) ? dnsName : dnsNameOrIp;
  return {
    host: read(apiNameOf(index)) ?? drawn,
    drawn,
    port: clientPortOf(index, endpoint),
    addresses: reachedAt.addresses,
    endpoint,
  };
}

/**
 * The addresses to write for the API's name into `/etc/hosts`. None for a DNS name with health
 * checks, which such entries would bypass.
 */
export function apiAddressesForHostsFile({ endpoint, addresses }: ApiEndpoint): readonly string[] {
  if (endpoint?.kind !== 'dns') return addresses.slice(0, 1);
  return endpoint.healthChecks === true ? [] : addresses;
}

function clientPortOf(index: TopologyIndex, endpoint: Endpoint | undefined): number {
  const { apiServerPort } = index.topology.cluster;
  if (endpoint === undefined) return index.loadBalancers[0]?.port ?? apiServerPort;
  // With node proxies, use the API server port, because each master resolves the API's name to
  // itself.
  return endpoint.kind === 'node-proxy' ? apiServerPort : endpointPort(index, endpoint);
}

interface Front {
  readonly addresses: readonly string[];
  readonly name?: string | undefined;
}

function addressesAndNameOf(
  index: TopologyIndex,
  endpoint: Endpoint | undefined,
  hostById: ReadonlyMap<string, SiteHost>,
): Front {
  const { cluster } = index.topology;
  const addressOf = (hostId: string): readonly string[] => asList(hostById.get(hostId)?.address);
  const masterAddresses = (id: string): readonly string[] =>
    controlPlaneBackendsOf(index, id).flatMap(({ component }) => addressOf(component.host));
  const firstMasters = index.controlPlanes.slice(0, 1).flatMap(({ host }) => addressOf(host));
  switch (endpoint?.kind) {
    case 'vip':
    case 'kube-vip':
      return { addresses: asList(canonicalIp(endpoint.address)) };
    case 'cloud-lb':
    case 'external-lb': {
      const address = canonicalIp(endpoint.address);
      return { addresses: asList(address), name: dnsName(endpoint.address) };
    }
    case 'node-proxy': {
      const name = dnsName(`api.${cluster.clusterName}.internal`) ?? 'api.kubernetes.internal';
      const addresses = [...new Set(masterAddresses(endpoint.id))];
      return isPlainKubeadm(cluster) ? { addresses, name } : { addresses };
    }
    case 'dns': {
      const targets = backendsOf(index, endpoint.id).map(({ component }) => component);
      const addresses = targets.flatMap((target) => addressOf(target.host));
      // The endpoint's name counts as a DNS name only if it has a dot. Otherwise it is just a
      // label.
      const name = endpoint.name.includes('.') ? dnsName(endpoint.name) : undefined;
      return { addresses: [...new Set(addresses)], name };
    }
    case 'direct': {
      const named = masterAddresses(endpoint.id);
      return {
        addresses: named.length > 0 ? [...new Set(named)] : firstMasters,
      };
    }
    default: {
      const loadBalancer = index.loadBalancers[0];
      if (loadBalancer === undefined) return { addresses: firstMasters };
      return { addresses: [...new Set(addressOf(loadBalancer.host))] };
    }
  }
}

function asList(address: string | undefined): readonly string[] {
  return address === undefined ? [] : [address];
}
