import { freeId, usedIds } from '../model/ids.ts';
import type { Link, Topology } from '../model/topology.ts';

/** A link is the same if it joins the same elements, whatever its id. */
export function linkKey({ kind, from, to }: Link): string {
  return `${kind} ${from} ${to}`;
}

/**
 * Gives each link the id that it has in the other design, or else one that the other design does not
 * use. Two people who each draw a link get the same id for different links.
 */
export function withLinkIdsOf(design: Topology, other: Topology): Topology {
  const ids = new Map(other.links.map((link) => [linkKey(link), link.id]));
  const taken = usedIds(other);
  const used = new Set([...taken, ...usedIds(design)]);
  const own = usedIds({ ...design, links: [] });
  const links = design.links.map((link) => {
    const same = ids.get(linkKey(link));
    if (same === link.id || (same === undefined && !taken.has(link.id))) return link;
    const id = same !== undefined && !own.has(same) ? same : freeId(link.id.slice(0, 40), used);
    used.add(id);
    return { ...link, id };
  });
  return links.every((link, at) => link === design.links[at]) ? design : { ...design, links };
}
