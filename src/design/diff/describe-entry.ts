import { nameInText } from '../graph/name-of.ts';
import type { TopologyIndex } from '../graph/topology-index.ts';
import {
  localizedTexts,
  message,
  verbatim,
  type Localized,
  type Message,
  type MessageValue,
} from '../model/message.ts';
import { factNames } from '../model/provenance/unknown-facts.ts';
import type { Topology, Waiver } from '../model/topology.ts';
import { isRecord } from '../model/utils/is-record.ts';
import { failureDomainKindNames } from '../model/wording/kind-names.ts';

const texts = localizedTexts({
  yes: 'yes',
  no: 'no',
  pair: { en: '{name}: {value}', as: 'chosen' },
  details: { en: '{what} ({details})', as: 'change' },
  inLocation: { en: 'in {location}', as: 'change' },
  stretched: 'stretched across sites',
  allows: 'allows {traffic}',
  about: { en: 'for {name}', as: 'waiver' },
  reason: 'reason: {reason}',
  hosts: 'the loss of {count} {count|host|hosts}',
  locations: 'the loss of {count} {count|failure domain|failure domains} ({kind})',
  either: '{others} or {last}',
  both: '{locations} and one more host',
});

const severities: Readonly<Record<Waiver['severity'], Localized>> = localizedTexts({
  off: { en: 'waived', as: 'grade' },
  info: 'note',
  warning: 'warning',
  error: 'error',
});

type Network = Topology['network'];

/** Puts an object of a design into words, without the keys under which it is stored. */
export function describeEntry(field: string, entry: unknown, index: TopologyIndex): MessageValue {
  if (typeof entry === 'boolean') return entry ? texts.yes : texts.no;
  if (Array.isArray(entry)) return entry.map((each) => describeEntry(field, each, index));
  if (!isRecord(entry)) return String(entry);
  const name = (id: string | undefined) => (id === undefined ? '' : nameInText(index, id));
  switch (field) {
    case 'hostSubnets': {
      const { cidr, failureDomain, stretched } = entry as Network['hostSubnets'][number];
      return withDetails(cidr, [
        failureDomain !== undefined && message(texts.inLocation, { location: name(failureDomain) }),
        stretched && texts.stretched,
      ]);
    }
    case 'firewalls': {
      const { failureDomain, allow } = entry as Network['firewalls'][number];
      const allows = allow.length > 0 && message(texts.allows, { traffic: allow });
      return withDetails(name(failureDomain), [allows]);
    }
    case 'waivers': {
      const { rule, element, severity, reason } = entry as Waiver;
      return withDetails(rule, [
        element !== undefined && message(texts.about, { name: name(element) }),
        severity !== 'off' && severities[severity],
        message(texts.reason, { reason }),
      ]);
    }
    case 'unknown': {
      const { fact, element } = entry as { fact: string; element?: string };
      const known: Readonly<Record<string, Localized>> = factNames;
      const text = Object.hasOwn(known, fact) ? known[fact] : undefined;
      return text === undefined ? fact : message(text, { name: name(element) });
    }
    case 'featureGates':
      return Object.entries(entry).map(([gate, isOn]) => `${gate}=${String(isOn)}`);
    case 'goal':
      return describeGoal(entry as NonNullable<Topology['checks']['goal']>);
  }
  // A flag of a program, as the user has typed it.
  if ('name' in entry && 'value' in entry)
    return `--${String(entry['name'])}=${String(entry['value'])}`;
  if ('name' in entry) return String(entry['name']);
  // The other objects are maps whose keys the user chooses from, such as the options of a diagram.
  return Object.entries(entry).map(([key, value]) =>
    message(texts.pair, { name: key, value: describeEntry('', value, index) }),
  );
}

function withDetails(what: MessageValue, all: readonly (MessageValue | false)[]): Message {
  const details = all.filter((each) => each !== false);
  return details.length === 0 ? verbatim(what) : message(texts.details, { what, details });
}

function describeGoal(goal: NonNullable<Topology['checks']['goal']>): Message {
  const hosts = message(texts.hosts, { count: goal.hosts });
  if (goal.zones === 0) return hosts;
  const kind = failureDomainKindNames[goal.kind ?? 'zone'];
  const locations = message(texts.locations, { count: goal.zones, kind });
  const last = goal.hostToo === true ? message(texts.both, { locations }) : locations;
  return goal.hosts === 0 ? last : message(texts.either, { others: hosts, last });
}
