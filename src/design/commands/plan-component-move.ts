import type { TopologyIndex } from '../graph/topology-index.ts';
import { hostSchema, type Host } from '../model/topology.ts';
import type { Command, DropTarget } from './command.ts';
import { commandLabel } from './describe-command.ts';

/**
 * Returns the edit for a component that the user moves. If its host was made only for it, the host
 * moves along, or is removed when the component goes to another one.
 */
export function planComponentMove(index: TopologyIndex, id: string, target: DropTarget): Command {
  const move: Command = { type: 'move-component', component: id, target };
  const host = hostMadeFor(index, id);
  if (host === undefined) return move;
  if (!('host' in target)) {
    return { type: 'move-host', host: host.id, failureDomain: target.failureDomain ?? null };
  }
  if (target.host === host.id) return move;
  return {
    type: 'batch',
    label: commandLabel(index.topology, move),
    commands: [move, { type: 'remove', ids: [host.id] }],
  };
}

/**
 * The host of a component, if nobody has said anything about it: it has the name of its only
 * component, and nothing else. A host with an address is a machine, which stays.
 */
function hostMadeFor({ topology, ...index }: TopologyIndex, id: string): Host | undefined {
  const component = index.components.get(id);
  const host = index.hosts.get(component?.host ?? '');
  if (component === undefined || host === undefined) return undefined;
  const { name, failureDomain } = host;
  // A new host gets its interface from another one.
  const like = topology.hosts.find((each) => each !== host && each.interface === host.interface);
  const bare = hostSchema.parse({ id: host.id, name, failureDomain, interface: like?.interface });
  const isBare = Object.entries(host).every(
    ([key, value]) => JSON.stringify(value) === JSON.stringify(bare[key as keyof Host]),
  );
  const isAlone = index.componentsOnHost.get(host.id)?.length === 1;
  const isNamesake = name.toLowerCase() === component.name.toLowerCase();
  return isBare && isAlone && isNamesake ? host : undefined;
}
