import { idsIn } from '../model/ids.ts';
import { elementCollections, type Topology } from '../model/topology.ts';
import {
  isSaidSince,
  listedUnknown,
  placeOfFact,
  valueOfFact,
  type UnknownFact,
} from '../model/unknown.ts';
import type { Command } from './command.ts';

/**
 * Takes what an edit says off the list of unknown facts, and facts about elements that are gone.
 * Every edit passes here, so no command has to think of the list.
 */
export function withoutSettled(before: Topology, after: Topology, command: Command): Topology {
  // A saved version has its own list.
  if (after.checks.unknown === undefined || command.type === 'restore-version') return after;
  return keep(
    after,
    (each) =>
      (each.element === undefined || exists(after, each.element)) &&
      !isSaidSince(before, after, each) &&
      !confirms(command, after, each),
  );
}

function keep(topology: Topology, stays: (fact: UnknownFact) => boolean): Topology {
  const settled = new Set<unknown>(listedUnknown(topology).filter((each) => !stays(each)));
  if (settled.size === 0) return topology;
  const { unknown = [], ...checks } = topology.checks;
  const left = unknown.filter((each) => !settled.has(each));
  return { ...topology, checks: left.length === 0 ? checks : { ...checks, unknown: left } };
}

function exists(topology: Topology, id: string): boolean {
  return elementCollections.some((list) => idsIn(topology[list]).has(id));
}

/** Whether somebody enters the value that was assumed, which changes nothing else. */
function confirms(command: Command, topology: Topology, fact: UnknownFact): boolean {
  const place = placeOfFact(fact);
  const isThere =
    (command.type === 'update-settings' && command.part === place?.list) ||
    (command.type === 'update-element' && command.id === fact.element);
  // An empty API endpoint says that clients use the address in the drawing.
  if (!isThere || (fact.fact !== 'endpoint' && valueOfFact(topology, fact) === undefined))
    return false;
  return (place?.properties ?? []).some((name) => Object.hasOwn(command.patch, name));
}
