import {
  inLanguage,
  localizedTexts,
  message,
  renderMessage,
  type Language,
  type Localized,
} from '../design/model/message.ts';
import {
  inWords,
  properties,
  valueText,
  type Property,
  type PropertyOwner,
} from '../design/model/properties.ts';
import type { Topology } from '../design/model/topology.ts';

/** An optional fact that the design states. */
export interface DeclaredFact {
  readonly name: string;
  readonly value: string;
  /** Names of the elements that the fact applies to. Empty for a setting of the whole design. */
  readonly of: readonly string[];
}

export interface DeclaredFacts {
  /** One entry for each property and distinct value, in the order of `properties`. */
  readonly stated: readonly DeclaredFact[];
  /** Names of facts that rules need, but that no element has. */
  readonly open: readonly string[];
}

const words = localizedTexts({
  none: 'none',
  between: '{from} and {to}',
});

const roundTrip: Localized = { en: 'Round-trip time' };
const firewall: Localized = { en: 'Firewall allows' };

/** Returns the optional facts that the design states, and those that are missing. */
export function declaredFacts(topology: Topology, language: Language): DeclaredFacts {
  const { hosts, components, endpoints, etcdClusters, cluster, network, failureDomains } = topology;
  const names = new Map([...failureDomains, ...hosts].map(({ id, name }) => [id, name]));
  const nameOf = (id: string): string => names.get(id) ?? id;
  const ofKind = (...kinds: readonly PropertyOwner[]) =>
    [...components, ...endpoints].filter(({ kind }) => kinds.includes(kind));
  const tables = [
    collectFacts('host', hosts, language),
    collectFacts('load-balancer', ofKind('load-balancer'), language),
    // Workers are included, because they have the same properties as masters.
    collectFacts('control-plane', ofKind('control-plane', 'worker'), language),
    collectFacts('etcd-cluster', etcdClusters, language),
    collectFacts('vip', ofKind('vip'), language),
    collectFacts('cloud-lb', ofKind('cloud-lb'), language),
    collectFacts('external-lb', ofKind('external-lb'), language),
    collectFacts('node-proxy', ofKind('node-proxy'), language),
    collectFacts('cluster', [cluster], language),
    collectFacts('network', [network], language),
  ];
  const trips = network.roundTripTimes.map(({ from, to, milliseconds }) => ({
    name: inLanguage(roundTrip, language),
    value: `${milliseconds} ms`,
    of: [renderMessage(message(words.between, { from: nameOf(from), to: nameOf(to) }), language)],
  }));
  const walls = network.firewalls.map(({ failureDomain, allow }) => ({
    name: inLanguage(firewall, language),
    value: allow.length === 0 ? inLanguage(words.none, language) : allow.join(', '),
    of: [nameOf(failureDomain)],
  }));
  const noTrips = trips.length === 0 && failureDomains.some(({ kind }) => kind === 'zone');
  return {
    stated: [...tables.flatMap(({ stated }) => stated), ...trips, ...walls],
    open: [
      ...tables.flatMap(({ open }) => open),
      ...(noTrips ? [inLanguage(roundTrip, language)] : []),
    ],
  };
}

function collectFacts(
  owner: PropertyOwner,
  elements: readonly Readonly<Record<string, unknown>>[],
  language: Language,
): DeclaredFacts {
  const stated: DeclaredFact[] = [];
  const open: string[] = [];
  const rows: Readonly<Record<string, Property>> = properties[owner].rows;
  for (const [key, property] of Object.entries(rows)) {
    if (property.fact === undefined) continue;
    const name = inWords(property.label, language);
    const byValue = new Map<string, string[]>();
    for (const element of elements) {
      const value = valueText(property, element[key], language);
      if (value === undefined) continue;
      const names = byValue.get(value) ?? [];
      byValue.set(value, names);
      if (typeof element['name'] === 'string' && element['name'] !== '')
        names.push(element['name']);
    }
    for (const [value, names] of byValue) stated.push({ name, value, of: names });
    if (property.fact === 'needed' && byValue.size === 0 && elements.length > 0) open.push(name);
  }
  return { stated, open };
}
