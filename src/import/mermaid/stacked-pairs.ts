import type { Outline } from './outline.ts';
import type { DiagramPart } from './parts.ts';
import type { Relations } from './relations.ts';
import { wordsOf, roleOfLabel } from './roles.ts';

/**
 * Returns the master of each etcd member, if the lines pair them one to one. That is how a diagram
 * without hosts shows stacked etcd, because a master uses every member of an external one.
 */
export function stackedPairs(
  { flowchart }: Outline,
  parts: readonly DiagramPart[],
  { stores }: Relations,
): ReadonlyMap<DiagramPart, DiagramPart> {
  const masters = parts.filter(({ kind }) => kind === 'control-plane');
  const pairs = new Map(
    masters.flatMap((master) => {
      const [member, second] = stores.get(master) ?? [];
      return member === undefined || second !== undefined ? [] : [[member, master] as const];
    }),
  );
  const titles = flowchart.subgraphs.map(({ title }) => title);
  const words = [...titles, ...[...pairs.keys()].map(({ label }) => label)].map(wordsOf).join('');
  const isApart = ([member, master]: readonly [DiagramPart, DiagramPart]): boolean =>
    // A shape with a name such as “vm4” is a host.
    roleOfLabel(member.label) !== 'etcd' ||
    member.addresses.some((address) => !master.addresses.includes(address));
  const isStacked =
    // A diagram by layers names the host of each member.
    flowchart.vertices.every(({ stated }) => stated === undefined) &&
    pairs.size === masters.length &&
    pairs.size === parts.filter(({ kind }) => kind === 'etcd').length &&
    // One line between two layers says nothing, unless the members are counted.
    (pairs.size > 1 || / quorum /.test(words)) &&
    !/ external | dedicated | separate |外部|外置|独立/.test(words) &&
    ![...pairs].some(isApart);
  return isStacked ? pairs : new Map();
}
