/**
 * Applies many edits of single hosts in one pass. Each command runs as usual, but on an excerpt of
 * the design that has only the hosts and roles that it names, so that its cost does not grow with
 * the design. The results are merged at the end.
 */
import type { Component, Host, Topology } from '../model/topology.ts';
import { groupBy } from '../model/utils/group-by.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';
import type { Command } from './command.ts';
import type { Edit } from './definition.ts';
import { hasMovableSuggestions } from './moving/suggestions-after-move.ts';

/** Whether a command changes only the elements that it names, and no reference between elements. */
export const isHostEdit = (command: Command): boolean => targetsOf(command).length > 0;

function targetsOf(command: Command): readonly string[] {
  if (command.type === 'move-host') return [command.host];
  if (command.type === 'rename') return [...new Set([command.id, ...(command.also ?? [])])];
  const isPlainPatch =
    command.type === 'update-element' &&
    ['hosts', 'components'].includes(command.collection) &&
    !['host', 'failureDomain', 'parent'].some((key) => key in command.patch);
  return isPlainPatch ? [command.id] : [];
}

/**
 * Gives the same result as `commands.reduce(edit, topology)`.
 * @param topology the result of an edit, so that no question in it is already answered
 * @param commands only those for which {@link isHostEdit} is true
 */
export function applyHostEdits(
  topology: Topology,
  commands: readonly Command[],
  edit: Edit,
): Topology {
  if (commands.length === 0) return topology;
  // An edit of a master or an etcd member can change the placement of etcd and its links.
  const controlPlane = new Set(
    topology.components
      .filter(({ kind }) => kind === 'control-plane' || kind === 'etcd')
      .flatMap(({ id, host }) => [id, host]),
  );
  const hostAt = positionsById(topology.hosts);
  const componentAt = positionsById(topology.components);
  const factsOf = groupBy(topology.checks.unknown ?? [], ({ element }) => element);
  let edits = noEditsOf(topology);
  for (const command of commands) {
    const ids = targetsOf(command);
    const { whole, last } = edits;
    const hosts = ids.flatMap((id) => edits.hosts.get(id) ?? whole.hosts[hostAt(id)] ?? []);
    const components = ids.flatMap(
      (id) => edits.components.get(id) ?? whole.components[componentAt(id)] ?? [],
    );
    const needsWholeDesign =
      hosts.length + components.length < ids.length ||
      ids.some((id) => controlPlane.has(id)) ||
      (command.type === 'move-host' && hosts.some((host) => hasMovableSuggestions(whole, host)));
    if (needsWholeDesign) {
      edits = noEditsOf(edit(mergedDesign(edits), command));
      continue;
    }
    const unknown = ids.flatMap((id) => factsOf.get(id) ?? []);
    const excerpt = { ...last, hosts, components, checks: { ...last.checks, unknown } };
    const result = edit(excerpt, command);
    if (result === excerpt) continue;
    edits.last = result;
    for (const host of result.hosts) edits.hosts.set(host.id, host);
    for (const component of result.components) edits.components.set(component.id, component);
    for (const fact of unknown)
      if (!result.checks.unknown?.includes(fact)) edits.answered.add(fact);
  }
  return mergedDesign(edits);
}

/** What the commands have changed in their excerpts of `whole`. */
interface Edits {
  readonly whole: Topology;
  /** The last excerpt. It has all other changes, such as those of the layout. */
  last: Topology;
  readonly hosts: Map<string, Host>;
  readonly components: Map<string, Component>;
  /** The entries that have left `checks.unknown`. */
  readonly answered: Set<unknown>;
}

function noEditsOf(whole: Topology): Edits {
  return { whole, last: whole, hosts: new Map(), components: new Map(), answered: new Set() };
}

function mergedDesign({ whole, last, hosts, components, answered }: Edits): Topology {
  if (last === whole) return whole;
  const { unknown: _, ...checks } = last.checks;
  const unknown = whole.checks.unknown?.filter((fact) => !answered.has(fact));
  const isEmptied = answered.size > 0 && unknown?.length === 0;
  return {
    ...last,
    hosts: withReplaced(whole.hosts, hosts),
    components: withReplaced(whole.components, components),
    checks: unknown === undefined || isEmptied ? checks : { ...checks, unknown },
  };
}

function withReplaced<T extends { readonly id: string }>(
  list: T[],
  changed: ReadonlyMap<string, T>,
): T[] {
  return changed.size === 0 ? list : list.map((each) => changed.get(each.id) ?? each);
}

/** Returns a function that gives the position of an id in `list`, or -1. */
const positionsById = memoizeWeak((list: readonly { readonly id: string }[]) => {
  const positions = new Map(list.map(({ id }, at) => [id, at]));
  return (id: string): number => positions.get(id) ?? -1;
});
