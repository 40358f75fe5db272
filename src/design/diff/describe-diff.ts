import { nameInText, nameOf, nameWithRole } from '../graph/name-of.ts';
import { plainText } from '../../format/text.ts';
import { withDeviceCards } from '../graph/device-cards.ts';
import { clientAddressOf } from '../graph/endpoint-target.ts';
import { indexTopology, type TopologyIndex } from '../graph/topology-index.ts';
import { shownKind } from '../model/control-plane/installer.ts';
import {
  componentKindNames,
  endpointKindNames,
  failureDomainKindNames,
} from '../model/wording/kind-names.ts';
import { flattenKubeadmFields, type KubeadmFields } from '../model/control-plane/kubeadm-fields.ts';
import {
  localizedTexts,
  message,
  verbatim,
  type Localized,
  type Message,
  type MessageValue,
} from '../model/message.ts';
import {
  properties,
  type PropertyOwner,
  propertyOwnerOf,
  partNames,
  propertyLabels,
  propertyOf,
} from '../model/properties/registry.ts';
import { maskSecrets } from '../model/secrets/secrets.ts';
import {
  type Cluster,
  type DesignNote,
  type ElementCollection,
  type Topology,
  type TopologyElement,
} from '../model/topology.ts';
import { serviceWithId } from '../services/services.ts';
import { deviceChanges } from './describe-devices.ts';
import { serviceChanges } from './describe-services.ts';
import type {
  DiffKind,
  ElementChange,
  FieldChange,
  ScenarioChange,
  SettingsChange,
  TopologyDiff,
  NoteChange,
} from './diff-topologies.ts';
import {
  asDefaultValue,
  clipAroundDifference,
  clipValue,
  describeChangedValue,
  maskedChange,
  type ValueWording,
} from './describe-value.ts';

const texts = localizedTexts({
  arrow: '{field}: {before} → {after}',
  place: 'from {from} to {to}',
  link: 'link {from} → {to}',
  cluster: 'etcd cluster',
  host: 'host',
  scenario: 'scenario',
  note: 'note “{text}”',
  noteOn: 'note “{text}” on {name}',
  text: { en: 'Text', as: 'note' },
  design: 'the design',
  nowhere: 'no location',
  notSet: 'not set',
  stillUsed: 'none (clients still use {address})',
  ownGoal: 'its own goal (profile {profile})',
  named: '{kind} {name}',
});

/** A property or location with its two values. */
export interface ValueChange {
  /** The label of the property. Null if the values are the old and new location. */
  readonly field: Message | null;
  readonly before: MessageValue;
  readonly after: MessageValue;
}

/** The description of one change. */
export interface ChangeDescription {
  /** The element, link, scenario or note. Null for settings. */
  readonly id: string | null;
  readonly group: 'elements' | 'links' | 'settings';
  readonly change: DiffKind;
  /** The kind and name of the changed thing, such as `load balancer lb-1`. */
  readonly title: Message;
  /** One for each property that differs: `VRRP priority: 100 → 90`. */
  readonly details: readonly Message[];
}

/**
 * Describes the differences in the order that readers expect: elements, links, settings,
 * scenarios and notes.
 */
export function describeDiff(
  diff: TopologyDiff,
  before: Topology,
  after: Topology,
): readonly ChangeDescription[] {
  const teller = new DiffDescriber(before, after);
  const told = diff.elements.map((change) => teller.describeElement(change));
  return [
    ...told.filter(({ group }) => group === 'elements'),
    ...told.filter(({ group }) => group === 'links'),
    ...diff.settings.map((change) => teller.describeSettings(change)),
    ...diff.scenarios.map((change) => teller.describeScenario(change)),
    ...diff.notes.map((change) => teller.describeNote(change)),
  ];
}

const longestNote = 40;

/** Puts the differences between two designs into words. */
export class DiffDescriber {
  readonly #before: TopologyIndex;
  readonly #after: TopologyIndex;
  readonly #clusters: Readonly<Record<'before' | 'after', Cluster>>;
  readonly #checks: Readonly<Record<'before' | 'after', Topology['checks']>>;
  readonly #result: Topology;
  readonly #wording: ValueWording;

  constructor(before: Topology, after: Topology, wording: ValueWording = 'words') {
    this.#wording = wording;
    this.#result = after;
    this.#clusters = { before: before.cluster, after: after.cluster };
    this.#checks = { before: before.checks, after: after.checks };
    // Include devices, so that a note on a device can show its name.
    this.#before = withDeviceCards(indexTopology(before));
    this.#after = withDeviceCards(indexTopology(after));
  }

  /**
   * The changed location and properties of an element. A location is shown by name, without its
   * kind.
   */
  valueChanges({
    collection,
    before,
    after,
    place,
    fields,
  }: ElementChange): readonly ValueChange[] {
    const element = after ?? before;
    const owner = element === null ? '' : propertyOwnerOf(collection, element);
    const locationName = (index: TopologyIndex, id: string | null) =>
      id === null ? texts.nowhere : nameOf(index, id);
    const moved = place && {
      field: null,
      before: locationName(this.#before, place.from),
      after: locationName(this.#after, place.to),
    };
    return [
      ...(moved ? [moved] : []),
      ...fields.flatMap((field) => this.describeProperty(owner, field, element?.id)),
    ];
  }

  describeElement({
    id,
    collection,
    change,
    before,
    after,
    place,
    fields,
  }: ElementChange): ChangeDescription {
    const element = after ?? before;
    const index = after === null ? this.#before : this.#after;
    const cluster = this.#clusters[after === null ? 'before' : 'after'];
    const owner = element === null ? '' : propertyOwnerOf(collection, element);
    const moved =
      place === null
        ? []
        : [
            message(texts.place, {
              from: this.#describeLocation(this.#before, place.from),
              to: this.#describeLocation(this.#after, place.to),
            }),
          ];
    return {
      id,
      group: collection === 'links' ? 'links' : 'elements',
      change,
      title: element === null ? verbatim(id) : elementTitle(collection, element, index, cluster),
      details: [
        ...moved,
        ...fields.flatMap((field) => this.describeProperty(owner, field, id)).map(formatChange),
      ],
    };
  }

  describeSettings({ part, fields }: SettingsChange): ChangeDescription {
    const names: Readonly<Record<string, Localized>> = partNames;
    const title = Object.hasOwn(names, part) ? names[part] : undefined;
    return {
      id: null,
      group: 'settings',
      change: 'changed',
      title: title === undefined ? verbatim(part) : message(title),
      details: fields.flatMap((field) => this.describeProperty(part, field)).map(formatChange),
    };
  }

  describeScenario({ id, change, before, after }: ScenarioChange): ChangeDescription {
    const renamed = before !== null && after !== null && before.name !== after.name;
    return {
      id,
      group: 'settings',
      change,
      title: kindWithName(texts.scenario, after?.name ?? before?.name ?? id),
      details: renamed
        ? [
            formatChange(
              this.#describeField('metadata', {
                field: 'name',
                before: before.name,
                after: after.name,
              }),
            ),
          ]
        : [],
    };
  }

  describeNote(change: NoteChange): ChangeDescription {
    const { id, before, after } = change;
    const { text = '', on } = after ?? before ?? {};
    const data = { text: clipValue(plainText(maskSecrets(text)), longestNote) };
    const index = after === null ? this.#before : this.#after;
    return {
      id,
      group: 'settings',
      change: change.change,
      title:
        on === undefined || change.change === 'moved'
          ? message(texts.note, data)
          : message(texts.noteOn, { ...data, name: nameWithRole(index, on) }),
      details: this.noteValueChanges(change).map((value) =>
        value.field === null
          ? message(texts.place, { from: value.before, to: value.after })
          : formatChange(value),
      ),
    };
  }

  /** What a note is attached to: an element, or the design. */
  noteOwner({ on }: DesignNote, side: 'before' | 'after'): MessageValue {
    if (on === undefined) return texts.design;
    return nameWithRole(side === 'before' ? this.#before : this.#after, on);
  }

  /** The changed owner and text of a note. */
  noteValueChanges({ before, after }: NoteChange): readonly ValueChange[] {
    if (before === null || after === null) return [];
    const [from, to] = [this.noteOwner(before, 'before'), this.noteOwner(after, 'after')];
    const [was, is] = clipAroundDifference(
      plainText(maskSecrets(before.text)),
      plainText(maskSecrets(after.text)),
    );
    return [
      ...(before.on === after.on ? [] : [{ field: null, before: from, after: to }]),
      ...(before.text === after.text
        ? []
        : [{ field: message(texts.text), before: was, after: is }]),
    ];
  }

  /**
   * Describes one changed property. A list of devices, services or kept kubeadm fields gives one entry per
   * changed item.
   */
  describeProperty(owner: string, change: FieldChange, element?: string): readonly ValueChange[] {
    if (owner === 'external-lb' && change.field === 'devices') {
      const told = deviceChanges(change, (side, id) => {
        if (id === undefined) return texts.nowhere;
        return nameOf(side === 'before' ? this.#before : this.#after, id);
      });
      if (told.length > 0) return told;
    }
    if (owner === 'network' && change.field === 'services') {
      const told = serviceChanges(maskedChange(change), (side, id) =>
        Boolean(serviceWithId(side === 'before' ? this.#before : this.#after, id)),
      );
      if (told.length > 0) return told;
    }
    if (change.field === 'placeholders') return [this.#describeField('host', change)];
    if (owner === 'checks' && change.field === 'profile') {
      // A custom `goal` overrides the profile, so the text mentions that goal too.
      const told = this.#describeField(owner, change);
      const profileLabel = (side: 'before' | 'after'): MessageValue => {
        const { goal, profile } = this.#checks[side];
        return goal === undefined ? told[side] : message(texts.ownGoal, { profile });
      };
      return [{ ...told, before: profileLabel('before'), after: profileLabel('after') }];
    }
    if (owner === 'cluster' && change.field === 'endpoint' && change.after === '') {
      // The setting is cleared when an endpoint takes over its value.
      const address = clientAddressOf(indexTopology(this.#result));
      const after = message(texts.stillUsed, { address });
      if (address === change.before) return [{ ...this.#describeField(owner, change), after }];
    }
    if (propertyOf(owner, change.field)?.control !== 'kept-fields') {
      return [this.#describeField(owner, change, element)];
    }
    // Masks before it flattens, because a secret is known by its key.
    const masked = maskedChange(change);
    const [before, after] = [kubeadmValuesByName(change.before), kubeadmValuesByName(change.after)];
    const [was, is] = [kubeadmValuesByName(masked.before), kubeadmValuesByName(masked.after)];
    return [...new Set([...before.keys(), ...after.keys()])]
      .filter((field) => before.get(field) !== after.get(field))
      .map((field) =>
        this.#describeField('kubeadm', { field, before: was.get(field), after: is.get(field) }),
      );
  }

  #describeField(owner: string, change: FieldChange, element?: string): ValueChange {
    const { field, before, after } = maskedChange(change);
    const property = propertyOf(owner, field);
    const usual = property && properties[owner as PropertyOwner].usual[field];
    // Show a missing value as “not set” if the property has a real choice called “none”.
    const absent = property?.choices?.['none'] && texts.notSet;
    const describe = (value: unknown, other: unknown, index: TopologyIndex, id?: string) =>
      describeChangedValue(field, value, other, index, this.#wording, id);
    const valueLabel = (value: unknown): MessageValue | undefined =>
      value === undefined && usual !== undefined
        ? asDefaultValue(valueLabel(usual) ?? describe(usual, [], this.#before))
        : value === undefined
          ? absent
          : property?.choices?.[String(value)]?.label;
    const valueOrDefault = (value: unknown, cluster: Cluster) =>
      value || (property?.usualIn?.(cluster) ?? value);
    const [was, is] = [
      valueOrDefault(before, this.#clusters.before),
      valueOrDefault(after, this.#clusters.after),
    ];
    return {
      field: propertyLabels(owner, [field]),
      before: valueLabel(before) ?? describe(was, is, this.#before, element),
      after: valueLabel(after) ?? describe(is, was, this.#after, element),
    };
  }

  #describeLocation(index: TopologyIndex, id: string | null): Message {
    if (id === null) return message(texts.nowhere);
    const element = index.elements.get(id);
    if (element === undefined) return verbatim(id);
    const collection = 'addresses' in element ? 'hosts' : 'failureDomains';
    return elementTitle(collection, element, index, this.#clusters.after);
  }
}

function formatChange({ field, before, after }: ValueChange): Message {
  return message(texts.arrow, { field: field ?? '', before, after });
}

function elementTitle(
  collection: ElementCollection,
  element: TopologyElement,
  index: TopologyIndex,
  cluster: Cluster,
): Message {
  if ('from' in element) {
    return message(texts.link, {
      from: nameInText(index, String(element.from)),
      to: nameInText(index, String(element.to)),
    });
  }
  const name = nameInText(index, element.id);
  return kindWithName(elementKindLabel(collection, element, cluster), name);
}

export function elementKindLabel(
  collection: ElementCollection,
  element: TopologyElement,
  cluster: Cluster,
): Localized {
  if (collection === 'hosts') return texts.host;
  if (collection === 'etcdClusters') return texts.cluster;
  const kind = 'kind' in element ? shownKind(cluster, String(element.kind)) : '';
  const names: Readonly<Record<string, Localized>> = {
    ...componentKindNames,
    ...failureDomainKindNames,
    ...endpointKindNames,
  };
  return (Object.hasOwn(names, kind) ? names[kind] : undefined) ?? texts.host;
}

function kindWithName(kind: Localized, name: MessageValue): Message {
  return message(texts.named, { kind, name });
}

function kubeadmValuesByName(fields: unknown): Map<string, string> {
  return new Map(
    flattenKubeadmFields(fields as KubeadmFields).map(({ name, value }) => [name, value]),
  );
}
