/** This file corrects the values of a returning option that later edits have made wrong. */
import { adaptToInstaller } from '../../../design/commands/after-edit/adapt-to-installer.ts';
import { hostNameFor } from '../../../design/commands/elements/new-names.ts';
import { firstFreeAddress } from '../../../design/commands/parts/proposed-addresses.ts';
import { indexTopology, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { subnetOf } from '../../../design/graph/virtual-ips.ts';
import {
  followedInterfaceEntry,
  isExample,
  networkValuesOf,
  withExampleValues,
} from '../../../design/model/provenance/example-values.ts';
import {
  followedNameEntry,
  hasOwnName,
  isFollowedName,
  isListedExample,
  namedElementsOf,
  newHostNameEntry,
} from '../../../design/model/provenance/suggested-names.ts';
import { idsIn } from '../../../design/model/ids.ts';
import { devicesIn } from '../../../design/model/load-balancing/devices.ts';
import { cidrContains, ipFamily } from '../../../design/model/network/ip.ts';
import type { Component, Endpoint, Host, Topology } from '../../../design/model/topology.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import { sameValue } from '../../../design/model/utils/same-value.ts';
import type { Replay } from './replay-edits.ts';

type Element = Host | Endpoint | Component;

const addressesOf = (each: Element | undefined): readonly string[] =>
  [each?.['addresses'] ?? each?.['address'] ?? []].flat().filter(Boolean) as string[];

/** The last of `designs` that has an element like `element`, and that element. */
function lastSeen(designs: readonly Topology[], element: Element): [Topology, Element] {
  const isLike = (each: Element): boolean =>
    ['name', 'kind', 'addresses', 'address', 'interface', 'healthCheck'].every((property) =>
      sameValue(each[property], element[property]),
    );
  for (const design of designs.toReversed()) {
    const found = [...design.hosts, ...design.endpoints, ...design.components].find(isLike);
    if (found !== undefined) return [design, found];
  }
  return [designs[0]!, element];
}

/**
 * Fits `replayed` to the installer, addresses and names that the design has by now. `outdated`
 * names the returning elements that get a new suggestion for their name or address.
 * @param designs the undo history from `earlier` to the present design
 * @param ordinary the result of the ordinary switch
 */
export function fitToPresent(
  { earlier, replayed }: Replay,
  designs: readonly Topology[],
  ordinary: Topology,
): { readonly topology: Topology; readonly outdated: readonly string[] } {
  const present = designs.at(-1)!;
  const values = new ReturningValues(
    fitToInstaller(replayed, earlier, designs, ordinary),
    earlier,
    present,
  );
  for (const each of values.returning) {
    const [source, seen] = lastSeen(designs, each);
    const [entered] = 'address' in each ? addressesOf(ordinary.endpoints[0]) : [];
    const isOpen = addressesOf(each).every((address) => isExample(source, address));
    if (entered !== undefined && isOpen && !isExample(ordinary, entered))
      values.patch(each, { address: entered });
    else for (const address of addressesOf(each)) values.fitAddress(each, address, source);
    if ('addresses' in each) values.fitHost(each as Host, seen as Host, source);
  }
  const { design, examples, outdated } = values;
  const topology = withExampleValues(withFollowers(design, replayed, earlier, present), examples);
  const named = [...topology.hosts, ...topology.endpoints].filter(({ id }) => outdated.has(id));
  return { topology, outdated: named.map(({ name }) => name) };
}

/**
 * Decides the names and addresses of the returning hosts and endpoints, and which are suggestions.
 * If a later element has taken a value, the one with a suggestion gives way. If the user has typed
 * the value for both, the returning element gives way.
 */
class ReturningValues {
  design: Topology;
  readonly returning: readonly Element[];
  /** The entries of `checks.examples`. */
  readonly examples: Set<string>;
  /** The ids of the returning elements that get another name or address. */
  readonly outdated = new Set<string>();
  readonly #staying: readonly Element[];
  readonly #earlier: TopologyIndex;
  readonly #present: Topology;

  constructor(design: Topology, earlier: Topology, present: Topology) {
    const { elements } = indexTopology(present);
    const all = [...design.hosts, ...design.endpoints];
    this.returning = all.filter((each) => !sameValue(each, elements.get(each.id)));
    this.#staying = all.filter((each) => !this.returning.includes(each));
    [this.design, this.#earlier, this.#present] = [design, indexTopology(earlier), present];
    const devices = Array.from(devicesIn(earlier).values(), ({ name }) => name)
      .filter((name) => isFollowedName(earlier, name))
      .filter((name) => !namedElementsOf(present).some((each) => each.name === name));
    this.examples = new Set([
      ...(present.checks.examples ?? []),
      ...devices.map(followedNameEntry),
    ]);
  }

  patch({ id }: Element, values: object): void {
    const patched = <Each extends Element>(each: Each): Each =>
      each.id === id ? { ...each, ...values } : each;
    const { hosts, endpoints } = this.design;
    this.design = { ...this.design, hosts: hosts.map(patched), endpoints: endpoints.map(patched) };
  }

  /** @param source the last design in which `element` had `address` */
  fitAddress(element: Element, address: string, source: Topology): void {
    const wasTyped = !isExample(source, address);
    const rival = this.#rivalWith((each) => addressesOf(each).includes(address));
    const moved = movedAddressNear(address, wasTyped, this.#earlier, this.#present);
    const winsOverRival = rival === undefined || (wasTyped && isExample(this.#present, address));
    if (moved !== undefined || !winsOverRival) {
      this.outdated.add(element.id);
      this.#suggestAddress(element, address, moved ?? address);
      return;
    }
    if (rival !== undefined) this.#suggestAddress(rival, address, address);
    if (wasTyped) this.examples.delete(address);
    else this.examples.add(address);
  }

  /** Fits the name and the interface of `host`, which `source` has as `seen`. */
  fitHost(host: Host, seen: Host, source: Topology): void {
    const nameEntriesOf = ({ name }: Host) => [followedNameEntry(name), newHostNameEntry(name)];
    const entriesOf = (of: Host) => [
      of.interface,
      followedInterfaceEntry(of),
      ...nameEntriesOf(of),
    ];
    const known = networkValuesOf(this.#present);
    for (const [at, entry] of entriesOf(host).entries())
      if (isListedExample(source, entriesOf(seen)[at]!) && !known.has(entry))
        this.examples.add(entry);
    const rival = this.#rivalWith((each) => 'addresses' in each && each.name === host.name);
    if (rival === undefined) return;
    const loser = hasOwnName(this.#present, rival) ? host : rival;
    const name = hostNameFor(this.design, host.name);
    this.patch(loser, { name });
    this.examples.add(followedNameEntry(name));
    if (loser === host) this.outdated.add(host.id);
    if (loser === host || hasOwnName(source, seen))
      for (const entry of nameEntriesOf(host)) this.examples.delete(entry);
  }

  /** An element that has got a value since the earlier design. */
  #rivalWith(hasValue: (each: Element) => boolean): Element | undefined {
    return this.#staying.find((each) => {
      const old = this.#earlier.elements.get(each.id) as Element | undefined;
      return hasValue(each) && !(old && hasValue(old));
    });
  }

  /** Replaces `address` with a free one in the subnet of `near`. */
  #suggestAddress(element: Element, address: string, near: string): void {
    const index = indexTopology(this.design);
    const free = firstFreeAddress(index, subnetOf(index, near)?.cidr ?? '') ?? '';
    const addresses = addressesOf(index.elements.get(element.id) as Element)
      .map((each) => (each === address ? free : each))
      .filter(Boolean);
    this.patch(element, 'address' in element ? { address: free } : { addresses });
    this.examples.add(free);
  }
}

/**
 * The new address of a host that shared a subnet with `address`, if all such hosts have left it.
 * @param isTyped whether only hosts with typed addresses count, because suggestions prove nothing
 */
function movedAddressNear(
  address: string,
  isTyped: boolean,
  earlier: TopologyIndex,
  present: Topology,
): string | undefined {
  const cidr = subnetOf(earlier, address)?.cidr ?? '';
  const isInside = (design: Topology, { addresses }: Host): boolean =>
    addresses.some((each) => cidrContains(cidr, each) && !(isTyped && isExample(design, each)));
  if (present.hosts.some((host) => isInside(present, host))) return undefined;
  return present.hosts
    .filter(({ id }) => earlier.hosts.has(id) && isInside(earlier.topology, earlier.hosts.get(id)!))
    .flatMap(({ addresses }) => addresses)
    .find((each) => ipFamily(each) === ipFamily(address) && !cidrContains(cidr, each));
}

/** Adapts to the installer of `design` the values that were set under another installer. */
function fitToInstaller(
  design: Topology,
  earlier: Topology,
  designs: readonly Topology[],
  ordinary: Topology,
): Topology {
  const isNewInstaller = design.cluster.installer !== designs.at(-1)!.cluster.installer;
  const adapted = <List extends 'components' | 'endpoints'>(list: List): Topology[List] =>
    design[list].map((each, at) => {
      const isAsLeft = isNewInstaller && earlier[list].some(({ id }) => id === each.id);
      if (isAsLeft || (each.kind !== 'load-balancer' && each.kind !== 'node-proxy')) return each;
      return adaptToInstaller(lastSeen(designs, each)[0].cluster, design)[list][at];
    }) as Topology[List];
  const cluster = { ...design.cluster };
  if (cluster.kubernetesVersion !== earlier.cluster.kubernetesVersion)
    cluster.kubernetesVersion = ordinary.cluster.kubernetesVersion;
  if (cluster.apiServerPort !== earlier.cluster.apiServerPort)
    cluster.apiServerPort = ordinary.cluster.apiServerPort;
  return { ...design, cluster, components: adapted('components'), endpoints: adapted('endpoints') };
}

/**
 * Updates the values that repeat another one: the name of a component that was named after its
 * host, and a `cluster.endpoint` that is the address of the API endpoint. A later component with
 * the name of a returning one also takes its host's name, because etcd refuses two equal names.
 */
function withFollowers(
  design: Topology,
  replayed: Topology,
  earlier: Topology,
  present: Topology,
): Topology {
  const { hosts } = indexTopology(design);
  const sources = [replayed, earlier].map(indexTopology);
  const namesakes = groupBy(design.components, ({ kind, name }) => `${kind} ${name}`);
  const isLaterNamesake = ({ id, kind, name }: Component): boolean =>
    !idsIn(earlier.components).has(id) && namesakes.get(`${kind} ${name}`)!.length > 1;
  const components = design.components.map((each) =>
    isLaterNamesake(each) ||
    sources.some((source) => source.hosts.get(each.host)?.name === each.name)
      ? { ...each, name: hosts.get(each.host)!.name }
      : each,
  );
  const { endpoint } = design.cluster;
  const [address = ''] = addressesOf(design.endpoints[0]);
  const follows =
    ipFamily(endpoint) &&
    [replayed, present].some(({ endpoints }) => addressesOf(endpoints[0])[0] === endpoint);
  return {
    ...design,
    components,
    cluster: { ...design.cluster, endpoint: follows ? address : endpoint },
  };
}
