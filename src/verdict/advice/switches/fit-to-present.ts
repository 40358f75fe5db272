/** This file corrects the values of a returning option that later edits have made wrong. */
import { adaptToInstaller } from '../../../design/commands/after-edit/adapt-to-installer.ts';
import { hostNameFor } from '../../../design/commands/elements/new-names.ts';
import { firstFreeAddress } from '../../../design/commands/parts/proposed-addresses.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { subnetOf } from '../../../design/graph/virtual-ips.ts';
import {
  followedInterfaceEntry,
  isExample,
  networkValuesOf,
  withExampleValues,
} from '../../../design/model/checks/example-values.ts';
import {
  followedNameEntry,
  hasOwnName,
  isListedExample,
  namedElementsOf,
  newHostNameEntry,
} from '../../../design/model/checks/suggested-names.ts';
import { cidrContains, ipFamily } from '../../../design/model/network/ip.ts';
import type { Component, Endpoint, Host, Topology } from '../../../design/model/topology.ts';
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
 * names the elements whose own name or address has become a suggestion.
 * @param designs the undo history from `earlier` to the present design
 * @param ordinary the result of the ordinary switch
 */
export function fitToPresent(
  { earlier, replayed }: Replay,
  designs: readonly Topology[],
  ordinary: Topology,
): { readonly topology: Topology; readonly outdated: readonly string[] } {
  const present = designs.at(-1)!;
  const [then, now] = [indexTopology(earlier), indexTopology(present)];
  let design = fitToInstaller(replayed, earlier, designs, ordinary);
  const examples = new Set(present.checks.examples);
  const outdated = new Set<string>();
  const patch = (id: string, values: object): void => {
    const patched = <Each extends Element>(each: Each): Each =>
      each.id === id ? { ...each, ...values } : each;
    const { hosts, endpoints } = design;
    design = { ...design, hosts: hosts.map(patched), endpoints: endpoints.map(patched) };
  };
  const all = [...design.hosts, ...design.endpoints];
  const returning = all.filter((each) => !sameValue(each, now.elements.get(each.id)));
  /** A later element that has taken a name or an address. */
  const rivalWith = (has: (each: Element) => boolean): Element | undefined =>
    all.find((each) => {
      const old = then.elements.get(each.id) as Element | undefined;
      return has(each) && !returning.includes(each) && !(old && has(old));
    });

  for (const each of returning) {
    const [source, seen] = lastSeen(designs, each);
    for (const entry of exampleEntriesOf(each, seen, source, present)) examples.add(entry);
    const [entered] = 'address' in each ? addressesOf(ordinary.endpoints[0]) : [];
    const isOpen = addressesOf(each).every((address) => isExample(source, address));
    if (entered !== undefined && isOpen && !isExample(ordinary, entered)) {
      patch(each.id, { address: entered });
      continue;
    }
    // Of two elements with one address or name, a suggestion gives way. If the user has typed the
    // value again, the returning element does.
    for (const address of addressesOf(each)) {
      const wasTyped = !isExample(source, address);
      const rival = rivalWith((other) => addressesOf(other).includes(address));
      const keeps = wasTyped && (rival === undefined || isExample(present, address));
      const isReal = keeps && !isRenumbered(address, earlier, present);
      if (wasTyped && !isReal) outdated.add(each.id);
      if (isReal) examples.delete(address);
      else if (rival === undefined) examples.add(address);
      if (rival === undefined) continue;
      const loser = keeps ? rival : each;
      const index = indexTopology(design);
      const free = firstFreeAddress(index, subnetOf(index, address)?.cidr ?? '') ?? '';
      const addresses = addressesOf(loser).map((other) => (other === address ? free : other));
      patch(
        loser.id,
        'address' in loser ? { address: free } : { addresses: addresses.filter(Boolean) },
      );
      examples.add(free);
    }
    const namesake = rivalWith((other) => 'addresses' in other && other.name === each.name);
    if (namesake === undefined || !('addresses' in each)) continue;
    const loser = hasOwnName(present, namesake) ? each : namesake;
    const name = hostNameFor(design, each.name);
    patch(loser.id, { name });
    examples.add(followedNameEntry(name));
    if (loser === each) outdated.add(each.id);
    else if (hasOwnName(source, seen))
      for (const entry of [followedNameEntry, newHostNameEntry]) examples.delete(entry(each.name));
  }
  // Keeps the suggested names of returning devices suggestions.
  const names = new Set(namedElementsOf(present).map(({ name }) => name));
  for (const { name } of namedElementsOf(earlier))
    if (!names.has(name) && isListedExample(earlier, followedNameEntry(name)))
      examples.add(followedNameEntry(name));
  const topology = withExampleValues(withFollowers(design, replayed, earlier, present), examples);
  const named = [...topology.hosts, ...topology.endpoints].filter(({ id }) => outdated.has(id));
  return { topology, outdated: named.map(({ name }) => name) };
}

/** The entries that `checks.examples` needs for the name and interface of a returning element. */
function exampleEntriesOf(each: Element, seen: Element, source: Topology, present: Topology) {
  const entriesOf = (host: Host): string[] => [
    host.interface,
    followedInterfaceEntry(host),
    followedNameEntry(host.name),
    newHostNameEntry(host.name),
  ];
  if (!('addresses' in each)) return [];
  const [old, values] = [entriesOf(seen as Host), networkValuesOf(present)];
  return entriesOf(each as Host).filter(
    (entry, at) => isListedExample(source, old[at]!) && !values.has(entry),
  );
}

/** Whether the hosts that shared a subnet with `address` have all moved to another one. */
function isRenumbered(address: string, earlier: Topology, present: Topology): boolean {
  const cidr = subnetOf(indexTopology(earlier), address)?.cidr ?? '';
  const isInside = (design: Topology, { addresses }: Host): boolean =>
    addresses.some((each) => cidrContains(cidr, each) && !isExample(design, each));
  const { hosts } = indexTopology(present);
  return (
    earlier.hosts.some((host) => isInside(earlier, host) && hosts.has(host.id)) &&
    !present.hosts.some((host) => isInside(present, host))
  );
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
 * host, and a `cluster.endpoint` that is the address of the API endpoint.
 */
function withFollowers(
  design: Topology,
  replayed: Topology,
  earlier: Topology,
  present: Topology,
): Topology {
  const { hosts } = indexTopology(design);
  const sources = [replayed, earlier].map(indexTopology);
  const components = design.components.map((each) =>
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
