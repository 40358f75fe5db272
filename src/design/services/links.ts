import { hostsOf } from '../graph/domains.ts';
import { isNodeHost } from '../graph/node-host.ts';
import type { TopologyIndex } from '../graph/topology-index.ts';
import { localizedTexts, type Localized } from '../model/message.ts';
import { parseFirewallEntry, type FirewallEntry } from '../model/network/firewall-entry.ts';
import type { Host } from '../model/topology.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';

export type PortRange = Extract<FirewallEntry, { first: number }>;

/** A connection between a service and its peer. */
export interface ServiceLink {
  /** A key of {@link peerNames}, the name of another service, a subnet, or free text. */
  readonly peer: string;
  /** Empty for `api`, whose ports follow from the design, and if a file gives none. */
  readonly ports: readonly PortRange[];
  /** Whether the peer connects to the service, and not the reverse. */
  readonly isInbound: boolean;
  /** Whether the ports are only the usual ones. Every output must then say so. */
  readonly isAssumed: boolean;
}

/** The peers that Quorate knows, by the word that users type. */
export const peerNames: ReadonlyMap<string, Localized> = new Map(
  Object.entries(
    localizedTexts({
      users: 'Application users',
      admins: 'Administrators',
      api: 'API',
      hosts: 'all cluster hosts',
      nodes: 'all nodes',
      masters: 'all masters',
      workers: 'all workers',
      etcd: 'all etcd hosts',
      'load-balancers': 'all load balancers',
    }),
  ),
);

const peerKey = (text: string): string =>
  text
    .toLowerCase()
    .replace(/^all |s$/g, '')
    .replaceAll('-', ' ');

/** `All masters`, `Masters` and `master` all become `masters`. Any other text stays as it is. */
function canonicalPeer(text: string): string {
  const typed = peerKey(text);
  return (
    [...peerNames].find(([key, { en }]) => [key, en].map(peerKey).includes(typed))?.[0] ?? text
  );
}

/** Splits `masters 443 udp/53` into the peer and its ports. A bare number is a TCP port. */
export function parseServiceLink(text: string): Pick<ServiceLink, 'peer' | 'ports'> {
  const words = text.trim().split(/\s+/);
  const entries = words.map((word) =>
    parseFirewallEntry(/^\d[\d-]*$/.test(word) ? `tcp/${word}` : word),
  );
  const end = entries.findLastIndex((entry) => entry === undefined || !('first' in entry)) + 1;
  const peer = canonicalPeer(words.slice(0, end).join(' ').replace(/:$/, ''));
  return { peer, ports: entries.slice(end) as PortRange[] };
}

/** Splits typed text at its commas, but keeps `users 80, 443` together. `none` is an empty list. */
export function splitServiceLinks(text: string): string[] {
  const links: string[] = [];
  for (const item of text.split(/[,;，；\n]/).map((each) => each.trim())) {
    if (item === '' || item === 'none') continue;
    const continues = links.length > 0 && parseServiceLink(item).peer === '';
    links.push(continues ? `${links.pop()} ${item}` : item);
  }
  return links;
}

/** `443`, or `30000-32767`. */
export const portNumbers = ({ first, last }: PortRange): string =>
  first === last ? String(first) : `${first}-${last}`;

/** The text that {@link parseServiceLink} reads. A colon keeps the number in `Registry 2` from being a port. */
export const printServiceLink = ({ peer, ports }: Pick<ServiceLink, 'peer' | 'ports'>): string =>
  [
    / \d+$/.test(peer) ? `${peer}:` : peer,
    ...ports.map((each) => (each.protocol === 'udp' ? 'udp/' : '') + portNumbers(each)),
  ].join(' ');

const hostsByPeer = memoizeWeak((index: TopologyIndex): ReadonlyMap<string, readonly Host[]> => {
  const all = hostsOf(index, index.topology.components);
  return new Map([
    ['hosts', all],
    ['nodes', all.filter(({ id }) => isNodeHost(index, id))],
    ['masters', hostsOf(index, index.controlPlanes)],
    ['workers', hostsOf(index, index.workers)],
    ['etcd', hostsOf(index, index.etcdMembers)],
    ['load-balancers', hostsOf(index, index.loadBalancers)],
  ]);
});

/** The hosts that a peer such as `masters` stands for. Undefined for any other peer. */
export const hostsOfPeer = (index: TopologyIndex, peer: string): readonly Host[] | undefined =>
  hostsByPeer(index).get(peer);
