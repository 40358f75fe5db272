import { usedIds } from '../model/ids.ts';
import { notesInDesign } from '../model/notes.ts';
import type { Topology } from '../model/topology.ts';

/**
 * Maps each note of the whole design to the key under which `topology.layout` can store its
 * position. A key has no colon, unlike `descriptionNoteId`, and is never the id of an element.
 */
export function noteLayoutKeys(topology: Topology): ReadonlyMap<string, string> {
  const elements = usedIds(topology);
  return new Map(
    notesInDesign(topology).flatMap(({ id, on }) => {
      const key = id.replace(':', '.');
      return on === undefined && !elements.has(key) ? [[id, key]] : [];
    }),
  );
}
