import { flattenKubeadmFields, type KubeadmFields } from '../control-plane/kubeadm-fields.ts';
import { inLanguage, verbatim, type Language, type Localized, type Message } from '../message.ts';
import { controlPlane, etcdMember, loadBalancer, worker } from './components.ts';
import {
  cloudLoadBalancer,
  direct,
  dns,
  externalLoadBalancer,
  kubeVip,
  nodeProxy,
  vip,
} from './endpoints.ts';
import { etcdCluster } from './etcd.ts';
import { forwards, storesIn } from './links.ts';
import { failureDomain, host } from './places.ts';
import type { Property, PropertyTable, Words } from './property.ts';
import { assumptions, checks, cluster, metadata, network, viewProperties } from './settings.ts';
import type { z } from '../schema/z.ts';
import type { ElementCollection } from '../topology.ts';

export type { Control, PropertyGroup, Property, Words } from './property.ts';

/**
 * Every property of a design: for each kind of element and each part of the settings. The forms,
 * the names of undo steps, differences and reviews read this table.
 */
export const properties = {
  'failure-domain': failureDomain,
  host,
  'load-balancer': loadBalancer,
  'control-plane': controlPlane,
  etcd: etcdMember,
  worker,
  'etcd-cluster': etcdCluster,
  vip,
  'kube-vip': kubeVip,
  'cloud-lb': cloudLoadBalancer,
  'external-lb': externalLoadBalancer,
  'node-proxy': nodeProxy,
  dns,
  direct,
  forwards,
  'stores-in': storesIn,
  metadata,
  checks,
  cluster,
  network,
  assumptions,
  views: viewProperties,
} as const satisfies Readonly<Record<string, PropertyTable>>;

/** Names of the settings sections, for use inside a sentence. */
export const partNames = {
  metadata: { en: 'design details' },
  cluster: { en: 'cluster settings' },
  network: { en: 'network settings' },
  assumptions: { en: 'assumptions' },
  checks: { en: 'check settings' },
  views: { en: 'diagram options' },
} satisfies Partial<Record<PropertyOwner, Localized>>;

/** A kind of element, or a part of the settings. */
export type PropertyOwner = keyof typeof properties;

export function propertyOwnerOf(collection: ElementCollection, element: object): PropertyOwner {
  if (collection === 'hosts') return 'host';
  if (collection === 'failureDomains') return 'failure-domain';
  if (collection === 'etcdClusters') return 'etcd-cluster';
  return ('kind' in element ? element.kind : 'host') as PropertyOwner;
}

/** Looks up the description of a property. Undefined for unknown keys, which files may contain. */
export function propertyOf(owner: string, name: string): Property | undefined {
  const table: PropertyTable | undefined = Object.hasOwn(properties, owner)
    ? properties[owner as PropertyOwner]
    : undefined;
  return table !== undefined && Object.hasOwn(table.rows, name) ? table.rows[name] : undefined;
}

/**
 * The properties to show for `elements`: those whose `when` condition all of them meet. An `own`
 * property is shown only for a single element.
 */
export function visibleProperties(
  owner: PropertyOwner,
  elements: readonly Readonly<Record<string, unknown>>[],
): readonly (readonly [string, Property])[] {
  const rows: Readonly<Record<string, Property>> = properties[owner].rows;
  return Object.entries(rows).filter(
    ([, { when = {}, own }]) =>
      (elements.length === 1 || own !== true) &&
      elements.every((each) =>
        Object.entries(when).every(([name, value]) => [value].flat().includes(each[name])),
      ),
  );
}

export function translateLabel(words: Words, language: Language): string {
  return typeof words === 'string' ? words : inLanguage(words, language);
}

/** Lists the labels of properties. An unknown property appears under its own key. */
export function propertyLabels(owner: string, names: readonly string[]): Message {
  return verbatim(names.map((name) => propertyOf(owner, name)?.label ?? name));
}

const yes = { en: 'yes' } satisfies Localized;
const no = { en: 'no' } satisfies Localized;

/** A value as readers see it, with its unit. Undefined if there is none. */
export function propertyValueLabel(
  { choices, unit, control }: Property,
  value: unknown,
  language: Language,
): string | undefined {
  if (value === undefined) return undefined;
  if (control === 'kept-fields') {
    return flattenKubeadmFields(value as KubeadmFields)
      .map(({ name }) => name)
      .join(', ');
  }
  const choice = choices?.[String(value)];
  if (choice !== undefined) return translateLabel(choice.label, language);
  if (typeof value === 'boolean') return inLanguage(value ? yes : no, language);
  if (typeof value === 'object' && value !== null) {
    const items = Array.isArray(value)
      ? value.map(formatListEntry)
      : Object.entries(value).map(([key, each]) => `${key}=${String(each)}`);
    return items.filter((item) => item !== '').join(', ') || undefined;
  }
  return unit === undefined ? String(value) : `${String(value)} ${translateLabel(unit, language)}`;
}

/**
 * Formats one list item: an address, subnet, device or flag. Empty for other objects, which are too
 * long to show.
 */
function formatListEntry(item: unknown): string {
  if (typeof item !== 'object' || item === null) return String(item);
  if ('cidr' in item) return String(item.cidr);
  if (!('name' in item)) return '';
  return 'value' in item ? `--${String(item.name)}=${String(item.value)}` : String(item.name);
}

/** What a form needs to know about the values that the schema allows. */
export interface ValueType {
  readonly type: 'text' | 'number' | 'boolean' | 'choice' | 'list' | 'other';
  readonly optional: boolean;
  readonly least?: number;
  readonly most?: number;
}

const types: Readonly<Record<string, ValueType['type']>> = {
  string: 'text',
  number: 'number',
  boolean: 'boolean',
  enum: 'choice',
  literal: 'choice',
  array: 'list',
};

export function propertyValueType(owner: PropertyOwner, name: string): ValueType {
  const shape: Readonly<Record<string, z.ZodMiniType>> = properties[owner].shape;
  const { range, choices } = propertyOf(owner, name) ?? {};
  const outer = shape[name]?._zod.def as Definition | undefined;
  let inner = outer;
  while (inner?.innerType !== undefined) inner = inner.innerType._zod.def;
  const { type = '', checks: limits = [] } = inner ?? {};
  const limit = (check: string): number | undefined =>
    limits.map(({ _zod }) => _zod.def).find((each) => each.check === check)?.value;
  const [least, most] = range ?? [limit('greater_than'), limit('less_than')];
  return {
    type: choices === undefined ? (types[type] ?? 'other') : 'choice',
    optional: outer?.type === 'optional',
    ...(least !== undefined && { least }),
    ...(most !== undefined && { most }),
  };
}

/** The part of zod's description of a schema that is read here. */
interface Definition {
  readonly type?: string;
  readonly innerType?: { readonly _zod: { readonly def: Definition } };
  readonly checks?: readonly {
    readonly _zod: { readonly def: { readonly check: string; readonly value?: number } };
  }[];
}
