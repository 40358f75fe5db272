import { groupBy } from '../model/utils/group-by.ts';
import type { Topology } from '../model/topology.ts';

/**
 * Returns the ids that mean one host in `before` and another in `after`, with those of the
 * components that both hosts have. `freeId` can give a new host the id of a removed one. Two hosts
 * with the same id count as different if their names, addresses and roles all differ.
 */
export function reusedIds(before: Topology, after: Topology): ReadonlySet<string> {
  const earlier = new Map(before.hosts.map((host) => [host.id, host]));
  const suspects = after.hosts.filter(({ id, name, addresses }) => {
    const old = earlier.get(id);
    if (old === undefined || old.name === name) return false;
    const hasAddress = addresses.length + old.addresses.length > 0;
    return hasAddress && !addresses.some((each) => old.addresses.includes(each));
  });
  if (suspects.length === 0) return new Set();
  const [was, is] = [before, after].map(({ components }) =>
    groupBy(components, ({ host }) => host),
  );
  return new Set(
    suspects.flatMap(({ id }) => {
      const [old, now] = [was?.get(id) ?? [], is?.get(id) ?? []];
      const [oldRoles, roles] = [old, now].map((all) => all.map(({ kind }) => kind).toSorted());
      if (String(oldRoles) === String(roles)) return [];
      return [id, ...now.flatMap((each) => (old.some((one) => one.id === each.id) ? each.id : []))];
    }),
  );
}

/**
 * The id of a removed element in a picture that also has the new element with its id. Real ids
 * never contain a space.
 */
export function removedTwinId(id: string): string {
  return `removed ${id}`;
}
