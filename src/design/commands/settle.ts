import { idsIn } from '../model/ids.ts';
import { hasAddress } from '../model/schema/endpoint-traits.ts';
import { elementCollections, type Topology } from '../model/topology.ts';
import {
  isDecidedByInstaller,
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
  if (command.type === 'restore-version') return after;
  const listed = withoutEntered(after);
  if (after.checks.unknown === undefined) return listed;
  return keep(
    listed,
    (each) =>
      (each.element === undefined || exists(after, each.element)) &&
      !isSaidSince(before, after, each) &&
      !isDecidedByInstaller(after, each) &&
      !confirms(command, after, each),
  );
}

/** An address or a host that an import left out is no longer missing once somebody enters it. */
function withoutEntered(topology: Topology): Topology {
  const { leftOut, ...checks } = topology.checks;
  if (leftOut === undefined) return topology;
  const entered = new Set<unknown>([
    ...topology.hosts.flatMap(({ name, addresses }) => [name.toLowerCase(), ...addresses]),
    ...topology.endpoints.flatMap((each) => (hasAddress(each) ? [each.address] : [])),
  ]);
  const left = leftOut.filter(
    ({ kind, about = '' }) =>
      !['address', 'host', 'unmatched'].includes(kind) || !entered.has(about.toLowerCase()),
  );
  if (left.length === leftOut.length) return topology;
  return { ...topology, checks: left.length === 0 ? checks : { ...checks, leftOut: left } };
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
