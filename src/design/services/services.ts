import { isNodeHost } from '../graph/node-host.ts';
import type { TopologyIndex } from '../graph/topology-index.ts';
import { installerOf } from '../model/control-plane/installer.ts';
import { inLanguage, message, renderMessage, verbatim } from '../model/message.ts';
import type { Language, Message } from '../model/message.ts';
import { canonicalIp } from '../model/network/ip.ts';
import { serviceKindIds } from '../model/schema/network.ts';
import type { Host, Topology } from '../model/topology.ts';
import { groupBy } from '../model/utils/group-by.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';
import { joinWithAnd } from '../model/wording/join-list.ts';
import { isServiceWord, serviceKindOf, serviceKinds, type ServiceKind } from './kinds.ts';
import { parseServiceLink, peerNames, type ServiceLink } from './links.ts';
import { serversInSettings, type SettingServer } from './setting-servers.ts';

export type ServiceEntry = NonNullable<Topology['network']['services']>[number];

/** Something around the cluster. Quorate draws it and lists its connections, but never installs it. */
export interface Service {
  /** `service:` and the lower-case {@link storedName}. No element has such an id. */
  readonly id: string;
  readonly kind: ServiceKind;
  /** The name in the design file. For a service that only a setting specifies, its kind in English. */
  readonly storedName: string;
  /** The name for readers. */
  readonly name: Message;
  /** Its item in `network.services`. */
  readonly entry: ServiceEntry | undefined;
  /** Empty if it is external. */
  readonly hosts: readonly Host[];
  /** The names and addresses that the user typed for it. A drawing with addresses may show them. */
  readonly addresses: readonly string[];
  /** What settings specify about it. Only tables may show these. */
  readonly servers: readonly SettingServer[];
  /** Whether a server that the hosts use is not on one of {@link hosts}, so that no failure takes it down. */
  readonly hasExternalServer: boolean;
  readonly links: readonly ServiceLink[];
  /** What stops working while it is down. Undefined if its kind and connections do not tell. */
  readonly impact: Message | undefined;
}

export const serviceIdOf = (name: string): string => `service:${name.trim().toLowerCase()}`;

/** The name of a service in one language. */
export const serviceNameIn = ({ name }: Service, language: Language): string =>
  renderMessage(name, language);

/** A service while its settings are still being assigned. */
interface Draft extends Pick<Service, 'kind' | 'storedName' | 'entry' | 'addresses'> {
  readonly hosts: Set<Host>;
  readonly servers: SettingServer[];
  hasExternalServer: boolean;
}

/** The services that hosts run, that `network.services` lists and that settings specify, by kind. */
export const servicesOf = memoizeWeak((index: TopologyIndex): readonly Service[] => {
  const { topology } = index;
  const drafts = new Map<string, Draft>();
  const draftNamed = (name: string, entry?: ServiceEntry): Draft => {
    const draft = drafts.get(serviceIdOf(name)) ?? {
      kind: entry?.kind ?? serviceKindOf(name),
      storedName: name.trim(),
      entry,
      addresses: entry?.addresses ?? [],
      hosts: new Set<Host>(),
      servers: [],
      hasExternalServer: false,
    };
    drafts.set(serviceIdOf(name), draft);
    return draft;
  };
  for (const entry of topology.network.services ?? [])
    if (entry.name.trim()) draftNamed(entry.name, entry);
  for (const host of topology.hosts)
    for (const name of host.services ?? []) if (name.trim()) draftNamed(name).hosts.add(host);
  for (const server of serversInSettings(topology)) {
    const host = hostOfServer(topology, server.host);
    const title = serviceKinds[server.kind].title.en;
    const draft =
      draftOfServer([...drafts.values()], server, host) ??
      draftNamed(freeServiceName(title, (id) => drafts.has(id)));
    draft.servers.push(server);
    if (host) draft.hosts.add(host);
    // Resolvers replace each other. Any other address can be a VIP or an alias of the hosts.
    else draft.hasExternalServer ||= server.kind === 'dns' && !isTypedAddress(draft, server.host);
  }
  return [...drafts]
    .map(([id, draft]): Service => {
      const hosts = [...draft.hosts];
      const links = linksOf(index, draft);
      return { ...draft, id, name: shownName(draft), hosts, links, impact: impactOf(draft, links) };
    })
    .toSorted((a, b) => serviceKindIds.indexOf(a.kind) - serviceKindIds.indexOf(b.kind));
});

/** `title`, or else `title 2` and so on. */
export function freeServiceName(title: string, isTaken: (id: string) => boolean): string {
  let name = title;
  for (let number = 2; isTaken(serviceIdOf(name)); number += 1) name = `${title} ${number}`;
  return name;
}

/** The host with the address `server`, with that name, or with that name in the API's domain. */
function hostOfServer({ cluster, hosts }: Topology, server: string): Host | undefined {
  const domain = cluster.endpoint.trim().replace(/^[^.]*/, '');
  return hosts.find(
    ({ name, addresses }) =>
      [name, name + domain].some((each) => server !== '' && each.toLowerCase() === server) ||
      addresses.some((each) => canonicalIp(each) === server),
  );
}

const isTypedAddress = ({ addresses }: Draft, server: string): boolean =>
  addresses.some((each) => (canonicalIp(each) ?? each.toLowerCase()) === server);

/** The service of the same kind that has this server, or else the first that has no other. */
function draftOfServer(
  drafts: readonly Draft[],
  server: SettingServer,
  host?: Host,
): Draft | undefined {
  const alike = drafts.filter(({ kind }) => kind === server.kind);
  const isIp = (text: string): boolean => canonicalIp(text) !== undefined;
  const hasServer = (draft: Draft): boolean =>
    isTypedAddress(draft, server.host) ||
    draft.servers.some((each) => each.host === server.host) ||
    (host !== undefined && draft.hosts.has(host));
  // A typed IP address and a DNS name in a setting can belong to the same server.
  const hasNoOther = ({ servers, addresses }: Draft): boolean =>
    !servers[0] && !addresses.some((each) => isIp(each) === isIp(server.host));
  if (server.kind === 'dns')
    return alike.find(({ servers }) => servers[0]) ?? alike.find(hasServer) ?? alike[0];
  return alike.find(hasServer) ?? alike.find(hasNoOther);
}

/** Translates a name that is the title of its kind, and capitalises one such as `bastion`. */
function shownName({ kind, storedName }: Draft): Message {
  const { title } = serviceKinds[kind];
  const [, stem = storedName, number] = /^(.+) (\d+)$/.exec(storedName) ?? [];
  if (stem.toLowerCase() === inLanguage(title, 'en').toLowerCase())
    return number ? message({ en: '{title} {number}' }, { title, number }) : message(title);
  const isWord = isServiceWord(storedName) && !/\d/.test(storedName);
  return verbatim(isWord ? storedName.replace(/^./, (first) => first.toUpperCase()) : storedName);
}

function impactOf({ kind }: Draft, links: readonly ServiceLink[]): Message | undefined {
  const { impact } = serviceKinds[kind];
  if (impact) return message(impact);
  const users = links.flatMap(({ peer, isInbound }) =>
    isInbound && peer ? (peerNames.get(peer) ?? peer) : [],
  );
  return users[0] === undefined
    ? undefined
    : message({ en: 'This affects {users}.' }, { users: joinWithAnd([...new Set(users)]) });
}

/** The connections that the user typed, or else the usual ones with the ports of the settings. */
function linksOf(index: TopologyIndex, { kind, entry, hosts, servers }: Draft): ServiceLink[] {
  const { cluster } = index.topology;
  const { from = [], to = [] } = serviceKinds[kind];
  const read = (isInbound: boolean, texts: readonly string[], isAssumed = false): ServiceLink[] =>
    texts
      .map(parseServiceLink)
      .map((link) => ({ ...link, isInbound, isAssumed: isAssumed && link.ports.length > 0 }));
  const usual = (
    isInbound: boolean,
    texts: readonly string[],
    known: readonly number[],
  ): ServiceLink[] =>
    read(isInbound, texts, known.length === 0).map((link) => ({
      ...link,
      ports: link.ports.flatMap((range) =>
        known[0] ? known.map((port) => ({ ...range, first: port, last: port })) : range,
      ),
    }));
  const adminPort =
    kind === 'jump' ? (installerOf(cluster).adminPort ?? cluster.sshPort ?? 22) : undefined;
  // An ingress on the nodes themselves has nothing to forward to.
  const isOnNodes = kind === 'ingress' && [...hosts].some(({ id }) => isNodeHost(index, id));
  return [
    ...(entry?.from
      ? read(true, entry.from)
      : usual(true, from, [...new Set(servers.flatMap(({ port }) => port ?? []))])),
    ...(entry?.to
      ? read(false, entry.to)
      : usual(false, isOnNodes ? [] : to, adminPort ? [adminPort] : [])),
  ];
}

const servicesById = memoizeWeak(
  (index: TopologyIndex): ReadonlyMap<string, Service> =>
    new Map(servicesOf(index).map((each) => [each.id, each])),
);

export const serviceWithId = (index: TopologyIndex, id: string): Service | undefined =>
  servicesById(index).get(id);

const servicesByHost = memoizeWeak((index: TopologyIndex) =>
  groupBy(
    servicesOf(index).flatMap((service) => service.hosts.map(({ id }) => ({ id, service }))),
    ({ id }) => id,
  ),
);

export const servicesOn = (index: TopologyIndex, host: string): Service[] =>
  servicesByHost(index)
    .get(host)
    ?.map(({ service }) => service) ?? [];

/** The services that run on no host of the design. */
export const externalServices = (index: TopologyIndex): Service[] =>
  servicesOf(index).filter(({ hosts }) => hosts.length === 0);

/** The services without any host that `isUp`. An external one is never lost. */
export const lostServices = (index: TopologyIndex, isUp: (host: string) => boolean): Service[] =>
  servicesOf(index).filter(
    ({ hosts, hasExternalServer }) =>
      hosts.length > 0 && !hasExternalServer && !hosts.some(({ id }) => isUp(id)),
  );
