import { indexWithoutAssumptions } from '../../design/graph/stated.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import type { UnknownFact } from '../../design/model/provenance/unknown-facts.ts';
import { isWaived } from '../../design/model/requirements/waivers.ts';
import type { Condition } from './condition.ts';
import { violationsOf } from './violations.ts';
import * as apiEndpoint from './api-endpoint.ts';
import * as etcd from './etcd.ts';
import * as externalBalancers from './external-balancers.ts';
import * as families from './families.ts';
import * as firewalls from './firewalls.ts';
import * as importedFaults from './imported-faults.ts';
import * as loadBalancers from './load-balancers.ts';
import * as masters from './masters.ts';
import * as overlaps from './overlaps.ts';
import * as overridingFlags from './overriding-flags.ts';
import * as rejectedReadyzChecks from './rejected-readyz-checks.ts';
import * as vips from './vips.ts';

/**
 * A configuration fault that permanently disables parts of a design, such as an HAProxy that cannot
 * start.
 */
export interface Stop {
  /** The rule that reports it. */
  readonly rule: string;
  /** ID of the element with the problem. Waivers are matched against it. */
  readonly about: string;
  /** IDs of the disabled parts. See `Violation.stops`. */
  readonly ids: readonly string[];
  /** The open question that decides whether the fault exists. See `Violation.assumes`. */
  readonly assumes?: UnknownFact | undefined;
}

/** The files that export conditions. */
const files: readonly Readonly<Record<string, unknown>>[] = [
  apiEndpoint,
  etcd,
  externalBalancers,
  families,
  firewalls,
  importedFaults,
  loadBalancers,
  masters,
  overlaps,
  overridingFlags,
  rejectedReadyzChecks,
  vips,
];

/** Whether an export is a condition. Its element type is erased. */
export function isCondition(value: unknown): value is Condition<unknown, string> {
  return value instanceof Object && 'wrong' in value;
}

/** The conditions by their rule's ID. Sorted, because the order of exports depends on the bundler. */
export const conditions: ReadonlyMap<string, Condition<unknown, string>> = new Map(
  files
    .flatMap((file) => Object.values(file).filter(isCondition))
    .toSorted((a, b) => (a.id < b.id ? -1 : 1))
    .map((condition) => [condition.id, condition]),
);

const known = new WeakMap<TopologyIndex, readonly Stop[]>();

/**
 * Returns the configuration faults that permanently disable parts of a design, except waived ones.
 * Cached for each index.
 */
export function configFaultsOf(index: TopologyIndex): readonly Stop[] {
  let stops = known.get(index);
  if (stops === undefined) {
    const { waivers } = index.topology.checks;
    const stated = indexWithoutAssumptions(index);
    stops = [...conditions].flatMap(([rule, condition]) =>
      violationsOf(condition, stated).flatMap(({ about, stops: ids = [], assumes }) =>
        ids.length === 0 || isWaived(waivers, rule, about)
          ? []
          : [{ rule, about, ids, ...(assumes && { assumes }) }],
      ),
    );
    known.set(index, stops);
  }
  return stops;
}

/**
 * Returns a copy of `index` for which `configFaultsOf` omits the faults that match `without`, by default
 * all. The analysis then treats their parts as working.
 */
export function withoutConfigFaults(
  index: TopologyIndex,
  without: (stop: Stop) => boolean = () => true,
): TopologyIndex {
  const stops = configFaultsOf(index);
  const rest = stops.filter((stop) => !without(stop));
  if (rest.length === stops.length) return index;
  const sound = { ...index };
  known.set(sound, rest);
  return sound;
}

const disabledPartIds = memoizeWeak(
  (stops: readonly Stop[]) => new Set(stops.flatMap(({ ids }) => ids)),
);

/**
 * Whether a configuration fault permanently disables this part. `id` is as in `Violation.stops`.
 */
export function isDisabledByFault(index: TopologyIndex, id: string): boolean {
  return disabledPartIds(configFaultsOf(index)).has(id);
}
