import type { LeftOut, StoredLeftOut } from '../design/model/provenance/left-out.ts';
import { limits } from '../design/model/schema/primitives.ts';
import type { Topology } from '../design/model/topology.ts';

/**
 * Limits `checks.leftOut`, because the list is part of each share link and a longer one would not
 * be read.
 */
const mostStored = 200;

/** Adds to the list of what an import left out. With an entry, the design is incomplete. */
export function withLeftOut(topology: Topology, more: readonly LeftOut[]): Topology {
  if (more.length === 0) return topology;
  const all: StoredLeftOut[] = [...(topology.checks.leftOut ?? []), ...more];
  const entries = new Map(
    all.map(({ kind, place, about, readAs, possiblePassword }) => [
      JSON.stringify([kind, place, about]),
      {
        kind,
        place: place.slice(-limits.name),
        ...(about !== undefined && { about: about.slice(0, 100) }),
        ...(readAs !== undefined && { readAs: readAs.slice(0, 100) }),
        ...(possiblePassword !== undefined && { possiblePassword }),
      },
    ]),
  );
  const leftOut = [...entries.values()].slice(0, mostStored);
  return { ...topology, checks: { ...topology.checks, leftOut } };
}
