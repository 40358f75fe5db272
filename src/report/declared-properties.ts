import {
  inLanguage,
  localizedTexts,
  message,
  renderMessage,
  type Language,
  type Localized,
} from '../design/model/message.ts';
import {
  translateLabel,
  properties,
  propertyValueLabel,
  type Property,
  type PropertyOwner,
} from '../design/model/properties/registry.ts';
import { isExampleName } from '../design/model/provenance/placeholders.ts';
import type { Topology } from '../design/model/topology.ts';

/**
 * An optional property that the user has set in the design, such as a round-trip time, for the
 * design review.
 */
export interface DeclaredFact {
  readonly name: string;
  readonly value: string;
  /** Names of the elements that the fact applies to. Empty for a setting of the whole design. */
  readonly of: readonly string[];
}

export interface DeclaredFacts {
  /** One entry for each property and distinct value, in the order of `properties`. */
  readonly stated: readonly DeclaredFact[];
  /** Names of the optional properties that rules need, but that are set on no element. */
  readonly open: readonly string[];
}

const words = localizedTexts({
  none: 'none',
  between: '{from} and {to}',
});

const roundTrip: Localized = { en: 'Round-trip time' };
const firewall: Localized = { en: 'Firewall allows' };

/** Returns the optional facts that the design states, and those that are missing. */
export function declaredProperties(topology: Topology, language: Language): DeclaredFacts {
  const { hosts, components, endpoints, etcdClusters, cluster, network, failureDomains } = topology;
  const names = new Map([...failureDomains, ...hosts].map(({ id, name }) => [id, name]));
  const nameOf = (id: string): string => names.get(id) ?? id;
  const elementsOfKinds = (...kinds: readonly PropertyOwner[]) =>
    [...components, ...endpoints].filter(({ kind }) => kinds.includes(kind));
  const tables = [
    collectDeclaredProperties(
      'host',
      hosts.map((each) => ({ ...each, storage: each.storage && nameOf(each.storage) })),
      language,
    ),
    collectDeclaredProperties(
      'failure-domain',
      failureDomains.map((each) => ({ ...each, through: each.through && nameOf(each.through) })),
      language,
    ),
    collectDeclaredProperties('load-balancer', elementsOfKinds('load-balancer'), language),
    // Workers are included, because they have the same properties as masters.
    collectDeclaredProperties(
      'control-plane',
      elementsOfKinds('control-plane', 'worker'),
      language,
    ),
    collectDeclaredProperties('etcd-cluster', etcdClusters, language),
    collectDeclaredProperties('vip', elementsOfKinds('vip'), language),
    collectDeclaredProperties('cloud-lb', elementsOfKinds('cloud-lb'), language),
    collectDeclaredProperties('external-lb', elementsOfKinds('external-lb'), language),
    collectDeclaredProperties('node-proxy', elementsOfKinds('node-proxy'), language),
    collectDeclaredProperties('cluster', [cluster], language),
    collectDeclaredProperties('network', [network], language),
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

function collectDeclaredProperties(
  owner: PropertyOwner,
  elements: readonly Readonly<Record<string, unknown>>[],
  language: Language,
): DeclaredFacts {
  const stated: DeclaredFact[] = [];
  const open: string[] = [];
  const rows: Readonly<Record<string, Property>> = properties[owner].rows;
  for (const [key, property] of Object.entries(rows)) {
    if (property.fact === undefined) continue;
    const name = translateLabel(property.label, language);
    const byValue = new Map<string, string[]>();
    for (const element of elements) {
      const value = propertyValueLabel(property, element[key], language);
      if (value === undefined || isExampleName(value)) continue;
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
