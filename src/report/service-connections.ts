/** The connections of the services. Only documents read them, and never the verdict or a config. */
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { canonicalIp, parseCidr } from '../design/model/network/ip.ts';
import { hostsOfPeer, peerNames, type ServiceLink } from '../design/services/links.ts';
import {
  serviceIdOf,
  servicesOf,
  serviceWithId,
  type Service,
} from '../design/services/services.ts';
import { connectionEndOf, type End } from './connection-ends.ts';
import type { Front, NeededConnection } from './needed-connection.ts';
import type { DownloadServer } from './download-sources.ts';
import { notStated } from './machines.ts';

const sameSpelling = (address: string): string => canonicalIp(address) ?? address.toLowerCase();

/** The names and addresses of a service, typed or from a setting, each once. */
export function addressesOfService({ addresses, servers }: Service): string[] {
  const all = [...addresses, ...servers.map(({ host }) => host)].map((each) => each.trim());
  return [...new Set(all.filter((each) => each !== '').map(sameSpelling))];
}

/** The service that a download server belongs to. */
export function serviceOfDownload(
  index: TopologyIndex,
  { purpose, host }: DownloadServer,
): Service | undefined {
  const found = servicesOf(index).filter((each) =>
    addressesOfService(each).includes(sameSpelling(host)),
  );
  // One server can be both the proxy and the registry.
  return found.find(({ kind }) => (kind === 'proxy') === (purpose === 'proxy')) ?? found[0];
}

/** The hosts of a service, and its other IP addresses. Without either, the service with its names. */
export function serviceEnds(index: TopologyIndex, service: Service): End[] {
  const { id, storedName: name, name: label, hosts } = service;
  const all = addressesOfService(service);
  const ofHosts = new Set(hosts.flatMap(({ addresses }) => addresses.map(sameSpelling)));
  const ends = [
    ...hosts.map((host) => connectionEndOf(index, host.id)),
    // Each address is an end, because each can be in another site.
    ...all
      .filter((each) => (canonicalIp(each) ?? parseCidr(each)) && !ofHosts.has(each))
      .map((each) => ({ id: `${id} ${each}`, name, label, addresses: [each] })),
  ];
  return ends[0] ? ends : [{ id, name, label, addresses: all }];
}

/** Where the connections of a service come from. An address in front of it is not their source. */
function sourcesOf(index: TopologyIndex, service: Service): End[] {
  const { id, kind, storedName: name, name: label, hosts } = service;
  if (hosts[0]) return hosts.map((host) => connectionEndOf(index, host.id));
  return kind === 'ingress' ? [{ id, name, label, addresses: [] }] : serviceEnds(index, service);
}

function peerEnds(index: TopologyIndex, { peer, isInbound }: ServiceLink): readonly End[] {
  // If the API calls a service, the API servers are the source.
  const hosts = hostsOfPeer(index, peer === 'api' ? 'masters' : peer);
  if (hosts) return hosts.map(({ id }) => connectionEndOf(index, id));
  const other = serviceWithId(index, serviceIdOf(peer));
  if (other) return (isInbound ? sourcesOf : serviceEnds)(index, other);
  const addresses = (parseCidr(peer) ?? canonicalIp(peer)) ? [peer] : [];
  const label = peerNames.get(peer) ?? (peer || notStated);
  return [{ id: `peer ${peer}`, name: peer, label, addresses }];
}

/**
 * The connections of a service, except for those that its `downloads` cover.
 * @param api where the clients of the API connect to
 */
export function serviceConnections(
  index: TopologyIndex,
  service: Service,
  api: readonly Front[],
  downloads: readonly NeededConnection[],
): NeededConnection[] {
  const covered = new Set(
    downloads.flatMap(({ from, port }) => from.map(({ id }) => `tcp ${port} ${id}`)),
  );
  return service.links.flatMap((link): NeededConnection[] => {
    const { peer, ports, isInbound, isAssumed } = link;
    const isToApi = peer === 'api' && !isInbound;
    const others = isToApi ? api.flatMap((front) => front.to) : peerEnds(index, link);
    const [from, to] = isInbound
      ? [others, serviceEnds(index, service)]
      : [sourcesOf(index, service), others];
    if (!others[0]) return [];
    const row = { purpose: 'around', service, from, to, isAssumed } as const;
    if (!ports[0])
      return isToApi
        ? api.map((front) => ({ ...row, ...front }))
        : [{ ...row, port: undefined, protocol: 'unknown' }];
    return ports.flatMap(({ protocol, first: port, last: lastPort }) =>
      isInbound &&
      port === lastPort &&
      from.every(({ id }) => covered.has(`${protocol} ${port} ${id}`))
        ? []
        : { ...row, port, lastPort, protocol },
    );
  });
}
