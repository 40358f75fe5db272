import { freeId, usedIds } from '../model/ids.ts';
import type { Link, Topology } from '../model/topology.ts';

/** Identifies a link by its kind and its two ends, regardless of its id. */
export function linkKey({ kind, from, to }: Link): string {
  return `${kind} ${from} ${to}`;
}

/**
 * Gives each link of `design` the id of the same link in `other`, or else an id that `other` does
 * not use. Needed because independently edited copies can use one id for different links.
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
