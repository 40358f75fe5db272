import {
  componentKinds,
  failureDomainKinds,
  type ComponentKind,
  type FailureDomainKind,
} from '../../design/model/topology.ts';
import type { PartKind } from './shapes/roles.ts';

/** The user's correction for one shape or subgraph. */
export interface Correction {
  /** Its id in the text. */
  readonly node: string;
  /** One of {@link readingNames}, or several components of one host joined by `+`. */
  readonly as?: string;
  /** Number of elements that it represents, 1 to 64. */
  readonly count?: number;
  /** Id of the shape or subgraph with the same host. Empty for its own host. */
  readonly host?: string;
  /** Id of the subgraph of its failure domain. Empty for none. */
  readonly zone?: string;
}

export const drawnEndpointKinds = [
  'vip',
  'kube-vip',
  'cloud-lb',
  'external-lb',
  'node-proxy',
  'dns',
] as const;

/**
 * The kinds that a user can give a subgraph, besides components and endpoints. A `group` adds
 * nothing to the design.
 */
export const placeNames = ['host', ...failureDomainKinds, 'group'] as const;

export const readingNames = [
  ...componentKinds,
  ...drawnEndpointKinds,
  ...placeNames,
  'note',
] as const;
export type ReadingName = (typeof readingNames)[number];

/** Aliases that users can type for `readingNames`. */
const otherNames = new Map<string, ReadingName>([
  ['master', 'control-plane'],
  ['controlplane', 'control-plane'],
  ['lb', 'load-balancer'],
  ['loadbalancer', 'load-balancer'],
  ['node', 'worker'],
  ['machine', 'host'],
  ['az', 'zone'],
  ['none', 'note'],
]);

export type CorrectedAs =
  | { readonly kind: 'parts'; readonly parts: readonly PartKind[] }
  | { readonly kind: 'domain'; readonly domain: FailureDomainKind }
  | { readonly kind: 'host' | 'group' | 'note' };

/** Parses a kind such as `master`, `control-plane+etcd` or `zone`. Undefined for unknown text. */
export function parseCorrectedKind(text: string): CorrectedAs | undefined {
  const names = text
    .toLowerCase()
    .split('+')
    .map((name) => name.trim())
    .map((name) => otherNames.get(name) ?? readingNames.find((known) => known === name));
  const [only, ...others] = names;
  if (only === undefined || names.includes(undefined)) return undefined;
  if (others.length > 0) {
    const parts = names.filter((name): name is ComponentKind => isOneOf(componentKinds, name));
    const distinct = new Set(parts).size === names.length;
    return distinct ? { kind: 'parts', parts } : undefined;
  }
  if (only === 'host' || only === 'group' || only === 'note') return { kind: only };
  if (isOneOf(failureDomainKinds, only)) return { kind: 'domain', domain: only };
  if (isOneOf(componentKinds, only) || isOneOf(drawnEndpointKinds, only)) {
    return { kind: 'parts', parts: [only] };
  }
  return undefined;
}

function isOneOf<T extends string>(list: readonly T[], value: string | undefined): value is T {
  return list.some((each) => each === value);
}
