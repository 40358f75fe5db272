import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import { optionOf, type Chooser } from './choosers.ts';

/** The design that a switch left, and the history since. */
export interface Departure {
  readonly left: TopologyIndex;
  readonly present: TopologyIndex;
  /** The designs after `left`, up to `present`. */
  readonly since: readonly TopologyIndex[];
  /** The steps since that did not go from one option of the chooser to another. */
  readonly edits: readonly (readonly [before: TopologyIndex, after: TopologyIndex])[];
}

export type FindDeparture = (has: (index: TopologyIndex) => boolean) => Departure | undefined;

/**
 * Finds the last earlier design that `has` a part. Undefined if no switch removed the part: the user
 * deleted it, or replaced the masters too, as a pasted list does.
 * @param past the designs of the undo history, oldest first
 */
export function lastDeparture(
  past: readonly Topology[],
  present: TopologyIndex,
  chooser: Chooser,
  has: (index: TopologyIndex) => boolean,
): Departure | undefined {
  const since = [present];
  for (const design of past.toReversed()) {
    const left = indexTopology(design);
    if (!has(left)) {
      since.unshift(left);
      continue;
    }
    const steps = since.map((after, at) => [since[at - 1] ?? left, after] as const);
    const edits = steps.filter((step) => {
      const [was, is] = step.map(optionOf[chooser]);
      return was === is || was === undefined || is === undefined;
    });
    const master = left.controlPlanes[0]?.host ?? '';
    const keepsMasters = left.hosts.get(master)?.name === since[0]!.hosts.get(master)?.name;
    return edits[0] !== steps[0] && keepsMasters ? { left, present, since, edits } : undefined;
  }
  return undefined;
}

/** Whether one of the user's other edits has changed the value that `read` returns. */
export const isEdited = ({ edits }: Departure, read: (index: TopologyIndex) => unknown): boolean =>
  edits.some(([before, after]) => !sameValue(read(before), read(after)));

/** Whether a host has stayed all the time. A new host may take the id of a removed one. */
export const hasStayed = ({ since }: Departure, id: string): boolean =>
  since.every(({ hosts }) => hosts.has(id));

/**
 * Maps the id of each element in `left` to its id in `now`. A host that has returned is found by its
 * name, and a component by its host.
 */
export function presentIdsOf(departure: Departure, now: TopologyIndex): Map<string, string> {
  const { left, present } = departure;
  const ids = new Map<string, string>();
  const pair = (old: { id: string }, found: { id: string } | undefined) =>
    found && ids.set(old.id, found.id);
  const added = now.topology.hosts.filter(({ id }) => !present.hosts.has(id));
  for (const old of left.topology.hosts) {
    const stayed = hasStayed(departure, old.id) ? now.hosts.get(old.id) : undefined;
    pair(old, stayed ?? added.find(({ name }) => name === old.name));
  }
  for (const old of left.topology.components) {
    const there = now.componentsOnHost.get(ids.get(old.host) ?? '') ?? [];
    const alike = there.filter(({ kind }) => kind === old.kind);
    pair(old, alike.find(({ id }) => id === old.id) ?? alike[0]);
  }
  for (const [at, old] of left.topology.endpoints.entries())
    if (now.topology.endpoints[at]?.kind === old.kind) pair(old, now.topology.endpoints[at]);
  for (const old of left.topology.etcdClusters) pair(old, now.clusters.get(old.id));
  for (const old of left.topology.failureDomains) pair(old, now.domains.get(old.id));
  return ids;
}
