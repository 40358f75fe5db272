/**
 * Finds edits in a text up to 0.13, which has no checksums. An unedited diagram must never seem
 * edited, and `readFlowchart` can misread one. So only what a label spells out counts.
 */
import { withDeviceCards } from '../../design/graph/device-cards.ts';
import { domainChain, hostOf, indexTopology } from '../../design/graph/topology-index.ts';
import { replaceAddressesInText } from '../../design/model/network/addresses-in-text.ts';
import { canonicalIp } from '../../design/model/network/ip.ts';
import type { ComponentKind, Topology } from '../../design/model/topology.ts';
import type { Flowchart } from '../flowchart.ts';
import { isNoteShape } from '../mermaid/simplify/flowchart-notes.ts';

/** The views that name every component of a kind, if they name one. */
const viewsOfKind: readonly (readonly [ComponentKind, readonly string[]])[] = [
  ['control-plane', ['cluster', 'failure-domains', 'load-balancing', 'traffic', 'etcd']],
  ['etcd', ['cluster', 'failure-domains', 'etcd']],
  ['load-balancer', ['cluster', 'failure-domains', 'load-balancing', 'traffic']],
];

/** The keys of lines that name programs or roles, or count hosts. */
const noName = /^(?:master|etcd|lb|worker|apiserver|haproxy|nginx|keepalived|kube|vip)+$|^\d/;

/** Labels shorten a longer name with `…`. */
const longestName = 60;

const isWhole = (text: string): boolean => !text.includes('…');

const lettersOf = (text: string): string => text.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, '');

/** A name without case, punctuation and what follows a dot or bracket, in which labels vary. */
const keyOf = (name: string): string => lettersOf(name.split(/\.| \(|（/, 1)[0]!);

/**
 * The names of the masters, etcd members, load balancers and locations, and the IP addresses, in
 * which a diagram differs from its embedded `design`.
 * @param read the design that `readFlowchart` makes of `flowchart`
 */
export function contradictionsOf(
  flowchart: Flowchart,
  view: string,
  read: Topology,
  design: Topology,
): string[] {
  const labels = [
    ...flowchart.vertices.filter((each) => !isNoteShape(each)).map(({ label }) => label),
    ...flowchart.subgraphs.map(({ title }) => title),
    ...(flowchart.guides?.around ?? []).map(({ name }) => name),
  ];
  const text = lettersOf(labels.join());
  const lines = labels.flatMap((label) => label.split('\n')).filter(isWhole);
  const keys = new Set(lines.map(keyOf));
  const { hosts, components } = withDeviceCards(indexTopology(design)).topology;
  const placeKeys = keysOf(design.failureDomains);
  const otherKeys = keysOf([...hosts, ...components, ...design.endpoints, ...design.etcdClusters]);
  const isNew = (key: string): boolean =>
    keys.has(key) && !placeKeys.includes(key) && !otherKeys.includes(key) && !noName.test(key);
  const stemOf = (key: string): string => key.replace(/(?<!\d)\d+$/, '#');
  const differences = viewsOfKind.flatMap(([kind, views]) => {
    // This view names the programs on a host, which can be misread as further hosts.
    const drawn = view === 'load-balancing' ? [] : membersOf(read, kind);
    const stored = membersOf(design, kind);
    const stems = new Set(stored.flatMap((each) => each.keys.map(stemOf)));
    const added = [
      ...drawn.flatMap(({ names }) => names),
      ...lines.filter((line) => /^[\w.-]+$/.test(line) && stems.has(stemOf(keyOf(line)))),
    ].filter((name) => isNew(keyOf(name)));
    // A master has a line of its own. The name of another member can be a part of a line.
    const isWritten = (member: Member): boolean =>
      member.keys.some((key) => (kind === 'control-plane' ? keys.has(key) : text.includes(key)));
    const isAnyNamed = stored.some((each) =>
      each.keys.some((key) => keys.has(key) && !noName.test(key)),
    );
    const listed = views.includes(view) && isAnyNamed ? stored : [];
    const removed = listed.filter((each) => !each.isLong && !isWritten(each));
    const removedPlaces = (view === 'failure-domains' ? listed : [])
      .flatMap(({ places }) => places)
      .filter(({ name }) => name.length <= longestName && !text.includes(keyOf(name)));
    const otherPlaces = drawn
      .flatMap((each) => foreignPlacesOf(each, stored))
      .filter(({ name }) => isWhole(name) && !otherKeys.includes(keyOf(name)));
    return [...added, ...[...removed, ...otherPlaces, ...removedPlaces].map(({ name }) => name)];
  });
  return [
    ...new Set([...differences, ...labels.flatMap((each) => foreignAddressesIn(each, design))]),
  ];
}

/** The label of an element without a name is its id. */
function keysOf(elements: readonly { readonly id: string; readonly name: string }[]): string[] {
  return elements.flatMap(({ id, name }) => [keyOf(name), keyOf(id)]);
}

type Member = ReturnType<typeof membersOf>[number];

function membersOf(topology: Topology, kind: ComponentKind) {
  const index = indexTopology(topology);
  return topology.components
    .filter((each) => each.kind === kind)
    .map((each) => {
      const host = hostOf(index, each);
      const named = host ? [host, each] : [each];
      return {
        name: named[0]!.name,
        names: named.map(({ name }) => name),
        keys: named.map(({ id, name }) => keyOf(name.trim() || id)),
        isLong: named.some(({ name }) => name.length > longestName),
        places: domainChain(index, host?.failureDomain),
      };
    });
}

/** The locations of a drawn member in which no stored member of that name is. */
function foreignPlacesOf({ keys, places }: Member, stored: readonly Member[]): Member['places'] {
  const namesakes = stored.filter((each) => each.keys.some((key) => keys.includes(key)));
  const own = keysOf(namesakes.flatMap((each) => each.places));
  return namesakes.length === 0 ? [] : places.filter(({ name }) => !own.includes(keyOf(name)));
}

/** The addresses in a label that its host lacks or, if it names no host, that the design lacks. */
function foreignAddressesIn(label: string, design: Topology): string[] {
  const drawn = isWhole(label) ? addressesIn(label) : [];
  if (drawn.length === 0) return [];
  const hosts = design.hosts.filter(({ name }) => keyOf(name) === keyOf(label.split('\n')[0]!));
  const own = addressesIn(JSON.stringify(hosts.length > 0 ? [hosts, design.endpoints] : design));
  // The proxy on each node listens there.
  return drawn.filter((each) => each !== '127.0.0.1' && !own.includes(each));
}

function addressesIn(text: string): string[] {
  const found: string[] = [];
  replaceAddressesInText(text, new Set(), (address) => {
    found.push(canonicalIp(address) ?? address);
    return address;
  });
  return found;
}
