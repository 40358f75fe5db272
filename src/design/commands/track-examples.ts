import { exampleInterface, possibleExamples, withExamples } from '../model/examples.ts';
import { cidrContains } from '../model/ip.ts';
import { hasAddress } from '../model/schema/endpoint-traits.ts';
import type { Topology } from '../model/topology.ts';
import type { Command } from './command.ts';

/**
 * Lists the values that an edit made up as examples, and takes those off the list that somebody
 * entered. Every edit passes here, so no command has to think of the list.
 */
export function withTrackedExamples(before: Topology, after: Topology, command: Command): Topology {
  // The edits of a batch have passed here, and a saved version has its own list.
  if (command.type === 'batch' || command.type === 'restore-version') return after;
  const { examples = [] } = after.checks;
  const madeUp = madeUpBy(command, before, after);
  const entered = new Set(enteredBy(command));
  const isSame =
    after.hosts === before.hosts &&
    after.endpoints === before.endpoints &&
    after.network === before.network;
  if (examples.length + madeUp.length === 0 || (isSame && entered.size === 0)) return after;
  // A subnet with a real address in it is a real subnet.
  const isStated = (value: string): boolean =>
    entered.has(value) ||
    (value.includes('/') && [...entered].some((address) => cidrContains(value, address)));
  return withExamples(after, [...examples.filter((each) => !isStated(each)), ...madeUp]);
}

function madeUpBy(command: Command, before: Topology, after: Topology): readonly string[] {
  const isNew = (given: readonly string[]): string[] => {
    const old = possibleExamples(before);
    const addresses = [
      ...after.hosts.flatMap((host) => host.addresses),
      ...after.endpoints.map((each) => (hasAddress(each) ? each.address : '')),
    ];
    return addresses.filter((each) => each !== '' && !old.has(each) && !given.includes(each));
  };
  switch (command.type) {
    case 'add-host':
    case 'add-component':
    case 'copy-host':
      // A further host takes the interface of its peers.
      return [
        ...isNew(enteredBy(command)),
        ...(before.hosts.length === 0 ? [exampleInterface] : []),
      ];
    case 'update-element':
      if (command.example !== true) return [];
      // If another host has this interface, the list already says whether it is an example.
      return [
        ...isNew([]),
        ...(possibleExamples(before).has(exampleInterface) ? [] : [exampleInterface]),
      ];
    case 'paste': {
      const { topology: source } = command.part;
      return [...isNew([...possibleExamples(source)]), ...(source.checks.examples ?? [])];
    }
    default:
      return [];
  }
}

function enteredBy(command: Command): readonly string[] {
  if ('example' in command && command.example) return [];
  if (command.type === 'add-host') return command.addresses ?? [];
  if (command.type !== 'update-element') return [];
  const { address, addresses, interface: device } = command.patch;
  return [address, addresses, device].flat().filter((each) => typeof each === 'string');
}
