import type { TopologyIndex } from '../design/graph/topology-index.ts';
import type { Host, Topology } from '../design/model/topology.ts';
import { serviceKinds } from '../design/services/kinds.ts';
import { parseServiceLink, printServiceLink } from '../design/services/links.ts';
import {
  freeServiceName,
  serviceIdOf,
  servicesOf,
  servicesOn,
  type ServiceEntry,
} from '../design/services/services.ts';

/** A word with dots that ends like a DNS name. */
const dnsName = /(?<![\w.-])[a-z\d][\w.-]*\.[a-z][a-z\d-]*[a-z\d]/gi;

/** The DNS names in the services' addresses, settings, names and connections. */
export function dnsNamesOfServices(index: TopologyIndex): string[] {
  return servicesOf(index)
    .flatMap(({ storedName, addresses, servers, links }) => [
      storedName,
      ...addresses,
      ...servers.map(({ host }) => host),
      ...links.map(({ peer }) => peer),
    ])
    .flatMap((text) => text.match(dnsName) ?? []);
}

/**
 * The design with the names and connections of its services passed through `hide`. Each service stays
 * distinct, and keeps its kind, its connections and its hosts, even if `hide` will rename these.
 */
export function withHiddenServiceTexts(
  index: TopologyIndex,
  hide: (text: string) => string,
): Topology {
  const { topology } = index;
  const services = servicesOf(index);
  const taken = new Set(services.map(({ id }) => id));
  const newNames = new Map<string, string>();
  for (const { id, kind, storedName } of services) {
    const hidden = hide(storedName);
    if (hidden === storedName) continue;
    const title = /\p{L}/u.test(hidden) ? hidden : serviceKinds[kind].title.en;
    const name = freeServiceName(title, (each) => taken.has(each));
    taken.add(serviceIdOf(name));
    newNames.set(id, name);
  }
  const hideLink = (text: string): string => {
    const { peer, ports } = parseServiceLink(text);
    const name = newNames.get(serviceIdOf(peer));
    // The colon keeps the number in `Service 2` from being read as a port.
    return name === undefined ? hide(text) : printServiceLink({ peer: `${name}:`, ports });
  };
  const hideHost = (host: Host): Host => {
    const own = servicesOn(index, host.id);
    const isAffected = hide(host.name) !== host.name || own.some(({ id }) => newNames.has(id));
    if (own.length === 0 || !isAffected) return host;
    return { ...host, services: own.map(({ id, storedName }) => newNames.get(id) ?? storedName) };
  };
  const entries = services.flatMap(({ id, kind, storedName, entry }): ServiceEntry[] =>
    entry === undefined && !newNames.has(id)
      ? []
      : [
          {
            ...entry,
            name: newNames.get(id) ?? storedName,
            kind,
            ...(entry?.from && { from: entry.from.map(hideLink) }),
            ...(entry?.to && { to: entry.to.map(hideLink) }),
          },
        ],
  );
  if (services.length === 0) return topology;
  const hosts = topology.hosts.map(hideHost);
  return { ...topology, hosts, network: { ...topology.network, services: entries } };
}
