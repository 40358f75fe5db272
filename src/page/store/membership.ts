import type { Command } from '../../design/commands/command.ts';
import { hasId } from '../../design/model/ids.ts';
import { message, type Localized } from '../../design/model/message.ts';
import { vipMemberIds } from '../../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../../design/model/topology.ts';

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
    if (membership === undefined) return hasId(topology, id);
    return topology.endpoints.some(
      (endpoint) =>
        endpoint.id === membership.endpoint && vipMemberIds(endpoint).includes(membership.member),
    );
  });
}

/** Returns the command that deletes the selection: elements with their contents, and memberships. */
export function removeCommand(topology: Topology, selection: Iterable<string>): Command {
  const selected = existingIds(topology, selection);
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
