import type { Command } from '../../design/commands/command.ts';
import { hasId } from '../../design/model/ids.ts';
import { message, type Localized } from '../../design/model/message.ts';
import { vipMemberIds } from '../../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../../design/model/topology.ts';
import { serviceWithId } from '../../design/services/services.ts';
import { topologyIndex } from './topology-index.ts';
import { planServiceRemoval } from '../../design/commands/elements/edit-service.ts';
import { listedHostsOf, planInTurn } from '../../design/commands/moving/place-service.ts';

export interface Membership {
  readonly endpoint: string;
  readonly member: string;
}

/** Splits an id from `membershipId` into endpoint and member. Undefined for any other id. */
export function parseMembershipId(id: string): Membership | undefined {
  const [mark, endpoint, member] = id.split(':');
  return mark === 'member' && endpoint !== undefined && member !== undefined
    ? { endpoint, member }
    : undefined;
}

const removeLabel: Localized = { en: 'Delete {count} elements' };

/** Keeps the ids that are still in the design. An undo can remove selected elements. */
export function existingIds(topology: Topology, ids: Iterable<string>): string[] {
  return [...ids].filter((id) => {
    const membership = parseMembershipId(id);
    if (membership === undefined)
      return hasId(topology, id) || serviceWithId(topologyIndex(topology), id) !== undefined;
    return topology.endpoints.some(
      (endpoint) =>
        endpoint.id === membership.endpoint && vipMemberIds(endpoint).includes(membership.member),
    );
  });
}

/**
 * Returns the command that deletes the selection: elements with their contents, memberships and
 * services. Throws `EditRefusal` if it has only services that come from settings.
 */
export function removeCommand(topology: Topology, selection: Iterable<string>): Command {
  const index = topologyIndex(topology);
  const selected = existingIds(topology, selection);
  const services = selected.flatMap((id) => serviceWithId(index, id) ?? []);
  const others = selected.filter((id) => serviceWithId(index, id) === undefined);
  const own = services.filter((each) => each.entry !== undefined || listedHostsOf(each).length > 0);
  const commands = planInTurn(
    index,
    (own.length + others.length > 0 ? own : services).map(
      (service) => (now) => planServiceRemoval(now, service),
    ),
  );
  if (others.length > 0 || commands.length === 0) commands.push(removeElementsCommand(others));
  const label = message(removeLabel, { count: own.length + others.length });
  return commands.length === 1 ? commands[0]! : { type: 'batch', label, commands };
}

function removeElementsCommand(selected: readonly string[]): Command {
  const ids = selected.filter((id) => parseMembershipId(id) === undefined);
  const gone = new Set(ids);
  const leaving = selected.flatMap((id): Command[] => {
    const membership = parseMembershipId(id);
    // Removing an endpoint or a member also removes the membership, so it needs no command.
    return membership === undefined || gone.has(membership.endpoint) || gone.has(membership.member)
      ? []
      : [{ type: 'leave-endpoint', ...membership }];
  });
  const remove: Command = { type: 'remove', ids, contents: true };
  const [only] = leaving;
  if (only === undefined) return remove;
  if (leaving.length === 1 && ids.length === 0) return only;
  return {
    type: 'batch',
    label: message(removeLabel, { count: selected.length }),
    commands: ids.length === 0 ? leaving : [...leaving, remove],
  };
}
