import type { TopologyIndex } from '../../graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../model/message.ts';
import { serviceKindOf, serviceKinds, type ServiceKind } from '../../services/kinds.ts';
import { parseServiceLink, peerNames, printServiceLink } from '../../services/links.ts';
import {
  freeServiceName,
  serviceIdOf,
  serviceWithId,
  type Service,
  type ServiceEntry,
} from '../../services/services.ts';
import type { Command } from '../command.ts';
import { refuseCommand } from '../definition.ts';

const texts = localizedTexts({
  add: 'Add service {name}',
  change: 'Change service {name}',
  remove: 'Delete service {name}',
  noName: 'A service needs a name, such as “registry”.',
  taken: 'Another service is already called “{name}”. Choose a different name.',
  noHost:
    'A service can run only on hosts. Specify its hosts, or omit them for an external service.',
  link: '“{link}” is not a valid connection. Enter the other end followed by its ports, such as “nodes 443 udp/53”.',
  fromSetting:
    '{name} cannot be deleted here, because it is defined by a cluster setting. To remove it, clear that setting.',
});

/** What changes about a service. An `undefined` value restores the default. */
export interface ServiceChange {
  readonly name?: string;
  readonly kind?: ServiceKind | undefined;
  /** The ids of all its hosts. */
  readonly hosts?: readonly string[];
  readonly addresses?: readonly string[] | undefined;
  readonly from?: readonly string[] | undefined;
  readonly to?: readonly string[] | undefined;
}

/** A name for a service that the user has not named yet. */
export const newServiceName = (index: TopologyIndex): string =>
  freeServiceName(serviceKinds.other.title.en, (id) => serviceWithId(index, id) !== undefined);

/** Adds the service called `name`, or changes it if it exists, as one undo step. Throws `EditRefusal`. */
export function planServiceEdit(
  index: TopologyIndex,
  name: string,
  change: ServiceChange = {},
): Command {
  const old = serviceWithId(index, serviceIdOf(name));
  const { hosts: given, ...values } = change;
  const newName = (change.name ?? old?.storedName ?? name).trim();
  if (newName === '') refuseCommand(texts.noName);
  if (serviceIdOf(newName) !== serviceIdOf(name) && serviceWithId(index, serviceIdOf(newName)))
    refuseCommand(texts.taken, { name: newName });
  if (given?.some((id) => !index.hosts.has(id))) refuseCommand(texts.noHost);
  for (const link of [...(change.from ?? []), ...(change.to ?? [])]) {
    const { peer, ports } = parseServiceLink(link);
    if (peer === '' || (peer !== 'api' && ports.length === 0)) refuseCommand(texts.link, { link });
  }
  const hosts = new Set(given ?? hostsListing(index, name));
  const byName = serviceKindOf(newName);
  // `Image registry` is still a registry after the user calls it `Nexus`.
  const keptKind = old?.entry?.kind ?? (byName === 'other' ? old?.kind : undefined);
  const { kind, addresses, ...rest } = { ...old?.entry, kind: keptKind, ...values, name: newName };
  const entry = withoutUndefined({
    ...rest,
    kind: kind === byName ? undefined : kind,
    addresses: addresses?.[0] ? addresses : undefined,
  });
  // The hosts or a setting already hold the name.
  const isImplied =
    Object.keys(entry).length === 1 &&
    (hosts.size > 0 ||
      (!old?.entry && old?.servers[0] !== undefined && newName === old.storedName));
  const label = message(old ? texts.change : texts.add, { name: old?.name ?? newName });
  return replaceService(index, name, label, {
    name: newName,
    hosts,
    entry: isImplied ? undefined : entry,
  });
}

/** Deletes a service and the connections to it, but not its hosts. Throws `EditRefusal` if only a setting specifies it. */
export function planServiceRemoval(
  index: TopologyIndex,
  { name, storedName, entry, servers }: Service,
): Command {
  if (!entry && hostsListing(index, storedName).length === 0)
    refuseCommand(texts.fromSetting, { name });
  const nothing = { name: storedName, hosts: new Set<string>(), entry: undefined };
  return replaceService(index, storedName, message(texts.remove, { name }), nothing, !servers[0]);
}

const withoutUndefined = (entry: object): ServiceEntry =>
  Object.fromEntries(
    Object.entries(entry).filter(([, value]) => value !== undefined),
  ) as ServiceEntry;

/** The ids of the hosts that have `name` in their own list. A setting can add others. */
const hostsListing = ({ topology }: TopologyIndex, name: string): string[] =>
  topology.hosts.flatMap(({ id, services }) =>
    services?.some((each) => serviceIdOf(each) === serviceIdOf(name)) ? id : [],
  );

/** Replaces the item that `isOld`, or else appends. Undefined for an empty list, which files omit. */
function replaceItem<T>(
  list: readonly T[],
  isOld: (item: T) => boolean,
  item: T | undefined,
): T[] | undefined {
  const at = list.findIndex(isOld);
  const others = list.filter((each) => !isOld(each));
  const all = item === undefined ? others : others.toSpliced(at < 0 ? list.length : at, 0, item);
  return all.length > 0 ? all : undefined;
}

function replaceService(
  { topology }: TopologyIndex,
  oldName: string,
  label: Message,
  {
    name,
    hosts,
    entry,
  }: { name: string; hosts: ReadonlySet<string>; entry: ServiceEntry | undefined },
  isGone = false,
): Command {
  const isOld = (each: string): boolean => serviceIdOf(each) === serviceIdOf(oldName);
  const commands = topology.hosts.flatMap(({ id, services = [] }): Command | [] => {
    if (!hosts.has(id) && !services.some(isOld)) return [];
    const patch = { services: replaceItem(services, isOld, hosts.has(id) ? name : undefined) };
    return { type: 'update-element', collection: 'hosts', id, patch };
  });
  const follow = (links: readonly string[] | undefined): string[] | undefined =>
    links?.flatMap((text) => {
      const link = parseServiceLink(text);
      if (!isOld(link.peer) || peerNames.has(link.peer)) return text;
      return isGone ? [] : name === oldName ? text : printServiceLink({ ...link, peer: name });
    });
  const services = replaceItem(
    topology.network.services ?? [],
    (each) => isOld(each.name),
    entry,
  )?.map((each) => withoutUndefined({ ...each, from: follow(each.from), to: follow(each.to) }));
  commands.push({ type: 'update-settings', part: 'network', patch: { services } });
  for (const { id, steps: old } of name === oldName ? [] : topology.scenarios) {
    const steps = old.map((step) => ({
      ...step,
      targets: step.targets.map((each) =>
        each === serviceIdOf(oldName) ? serviceIdOf(name) : each,
      ),
    }));
    commands.push({ type: 'update-scenario', id, steps });
  }
  return { type: 'batch', label, commands };
}
