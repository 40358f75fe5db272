/** Finds the places where a choice is made or a rule is explained, from the tables that define them. */
import { frontKinds, type FrontKind } from '../../../design/commands/layers/front.ts';
import { loadBalancingTitle } from '../../../design/commands/layers/front-names.ts';
import { cardNameOf } from '../../../design/graph/name-of.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import {
  inLanguage,
  languages,
  renderOnPage,
  type Language,
  type Localized,
} from '../../../design/model/message.ts';
import { proxyChoices } from '../../../design/model/properties/components.ts';
import {
  properties,
  propertyOwnerOf,
  translateLabel,
  visibleProperties,
  type Property,
  type PropertyOwner,
  type Words,
} from '../../../design/model/properties/registry.ts';
import { settingsIn, type SettingField } from '../../../design/model/properties/setting-fields.ts';
import { elementCollections } from '../../../design/model/topology.ts';
import type { Rule } from '../../../verdict/diagnostics/rule.ts';
import { fuzzyMatch, type TextRange } from '../../platform/search/fuzzy.ts';
import { withSynonyms } from '../../platform/search/synonyms.ts';

/** Where a result leads. A choice is not made at once, because its menu says what else it changes. */
export type PlaceToOpen =
  | { readonly to: 'setting'; readonly field: SettingField }
  | {
      readonly to: 'inspector';
      readonly element: string;
      readonly field: { readonly part: PropertyOwner; readonly name: string };
    }
  | { readonly to: 'front'; readonly front: FrontKind }
  | { readonly to: 'import' }
  | { readonly to: 'rule'; readonly rule: string };

export interface PlaceEntry {
  readonly id: string;
  readonly place: PlaceToOpen;
  readonly label: (language: Language) => string;
  readonly detail?: (language: Language) => string;
  /** Texts that find the entry, besides its label. */
  readonly terms?: (language: Language) => readonly string[];
}

export interface FoundPlace extends Pick<PlaceEntry, 'id' | 'place'> {
  readonly label: string;
  readonly detail: string | undefined;
  readonly score: number;
  readonly ranges: readonly TextRange[];
}

const etcdTopology: Localized = { en: 'etcd topology' };
const balancerSoftware: Localized = { en: 'Load balancer software' };
const apiEndpoint: Localized = { en: 'API endpoint' };
const importedFiles: Localized = { en: 'Imported files' };

function optionEntries(
  place: Extract<PlaceToOpen, { field: unknown }>,
  title: Words,
  { choices = {}, suggestions = [] }: Pick<Property, 'choices' | 'suggestions'>,
): PlaceEntry[] {
  // “Yes” and “No” say nothing without their question.
  const named = Object.entries(choices).filter(([value]) => !['true', 'false'].includes(value));
  return [...named.map(([, { label }]) => label), ...suggestions].map((option, at) => ({
    id: `choice:${place.field.part}.${place.field.name}.${at}`,
    place,
    label: (language) => translateLabel(option, language),
    detail: (language) => translateLabel(title, language),
    terms: (language) => [[option, title].map((each) => translateLabel(each, language)).join(' ')],
  }));
}

/** The options of all settings, and of the other choices above the drawing. */
export function choiceEntries(index: TopologyIndex): readonly PlaceEntry[] {
  const [[etcd], [balancer]] = [index.topology.etcdClusters, index.loadBalancers];
  const inInspector = (element: string, part: PropertyOwner, name: string) =>
    ({ to: 'inspector', element, field: { part, name } }) as const;
  return [
    ...settingsIn(index.topology).flatMap(({ part, name, property }) =>
      optionEntries({ to: 'setting', field: { part, name } }, property.label, property),
    ),
    ...(etcd
      ? optionEntries(
          inInspector(etcd.id, 'etcd-cluster', 'placement'),
          etcdTopology,
          properties['etcd-cluster'].rows.placement,
        )
      : []),
    ...(balancer
      ? optionEntries(inInspector(balancer.id, 'load-balancer', 'software'), balancerSoftware, {
          choices: proxyChoices,
        })
      : []),
    ...frontKinds.map((front): PlaceEntry => ({
      id: `choice:${front}`,
      place: { to: 'front', front },
      label: (language) => renderOnPage(loadBalancingTitle(index, front), language),
      detail: (language) => inLanguage(apiEndpoint, language),
    })),
  ];
}

/** The fields of the inspector. Each leads to the first element that has it. */
export function fieldEntries(index: TopologyIndex): readonly PlaceEntry[] {
  const entries = new Map<string, PlaceEntry>();
  for (const collection of elementCollections.filter((each) => each !== 'links')) {
    for (const element of index.topology[collection]) {
      const part = propertyOwnerOf(collection, element);
      for (const [name, { label, control, own }] of visibleProperties(part, [element])) {
        const id = `field:${part}.${name}`;
        // A name or an address is found by its element.
        if (entries.has(id) || control === 'none' || own) continue;
        entries.set(id, {
          id,
          place: { to: 'inspector', element: element.id, field: { part, name } },
          label: (language) => translateLabel(label, language),
          detail: () => cardNameOf(index, element.id),
        });
      }
    }
  }
  return [...entries.values()];
}

/** The only panel without an action, because it exists only after an import. */
export const importPanelEntry: PlaceEntry = {
  id: 'panel:import',
  place: { to: 'import' },
  label: (language) => inLanguage(importedFiles, language),
};

export const ruleEntries = (rules: readonly Rule[]): readonly PlaceEntry[] =>
  rules.map(({ id, title }) => ({
    id: `rule:${id}`,
    place: { to: 'rule', rule: id },
    label: (language) => inLanguage(title, language),
    detail: () => id,
    terms: () => [id],
  }));

/** The lowest score of a match by whole letters. Among hundreds of entries, initials match by chance. */
const leastScore = 50;

/** Finds entries by their texts in either language, best first. */
export function findPlaces(
  entries: readonly PlaceEntry[],
  query: string,
  language: Language,
): readonly FoundPlace[] {
  if (query.trim() === '') return [];
  return entries
    .flatMap(({ id, place, label, detail, terms }): FoundPlace[] => {
      const texts = languages.flatMap((each) => [label(each), ...(terms?.(each) ?? [])]);
      const score = Math.max(...withSynonyms(texts).map((it) => fuzzyMatch(query, it)?.score ?? 0));
      if (score < leastScore) return [];
      const ranges = fuzzyMatch(query, label(language))?.ranges ?? [];
      return [{ id, place, label: label(language), detail: detail?.(language), score, ranges }];
    })
    .toSorted((a, b) => b.score - a.score);
}
