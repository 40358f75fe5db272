import { applyCommand } from '../../../../design/commands/apply.ts';
import type { Command } from '../../../../design/commands/command.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import {
  elementCollections,
  type Topology,
  type TopologyElement,
} from '../../../../design/model/topology.ts';

/** How an element differs between two versions. `former` marks where a moved host was before. */
export type Mark = 'added' | 'changed' | 'removed' | 'moved' | 'former';

export interface Preview {
  /** The design after the edits. */
  readonly topology: Topology;
  /** Changed elements by id. The `removed` ones exist only in the current design. */
  readonly marks: ReadonlyMap<string, Mark>;
}

/** Applies commands to a copy of the design. Stops at the first one that is refused. */
export function previewCommands(topology: Topology, commands: readonly Command[]): Preview {
  let after = topology;
  for (const command of commands) {
    const result = applyCommand(after, command);
    if (!result.ok) break;
    after = result.topology;
  }
  return { topology: after, marks: compareTopologies(topology, after) };
}

/** Finds the elements that were added, removed or changed between two states of a design. */
export function compareTopologies(before: Topology, after: Topology): ReadonlyMap<string, Mark> {
  const marks = new Map<string, Mark>();
  if (before === after) return marks;
  for (const collection of elementCollections) {
    const old = new Map<string, TopologyElement>(before[collection].map((each) => [each.id, each]));
    for (const element of after[collection]) {
      const was = old.get(element.id);
      old.delete(element.id);
      if (was === undefined) marks.set(element.id, 'added');
      else if (was !== element && JSON.stringify(was) !== JSON.stringify(element)) {
        marks.set(element.id, 'changed');
      }
    }
    for (const id of old.keys()) marks.set(id, 'removed');
  }
  return marks;
}

/**
 * Drops the `changed` mark of a VIP or cluster that only gains or loses members, because the
 * members are already marked.
 */
export function withoutMemberCountMarks(
  marks: readonly (readonly [id: string, mark: Mark])[],
  before: TopologyIndex,
  after: TopologyIndex,
): ReadonlyMap<string, Mark> {
  const memberCountAndRest = (
    { elements }: TopologyIndex,
    id: string,
  ): readonly [number, string] => {
    const { members, ...rest } = { members: [], ...elements.get(id) };
    return [Array.isArray(members) ? members.length : 0, JSON.stringify(rest)];
  };
  return new Map(
    marks.filter(([id, mark]) => {
      if (mark !== 'changed') return true;
      const [was, is] = [memberCountAndRest(before, id), memberCountAndRest(after, id)];
      return was[0] === is[0] || was[1] !== is[1];
    }),
  );
}
