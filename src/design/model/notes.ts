import { devicesIn } from './load-balancing/devices.ts';
import { idsIn } from './ids.ts';
import type { DesignNote, Topology } from './topology.ts';
import { locationsIn } from './storage.ts';

/** The reserved note id under which `metadata.description` is shown as a note. */
export const descriptionNoteId = 'metadata:description';

/**
 * Returns the notes as readers see them: the description first, and no empty one. A note whose host
 * or failure domain is not in the design is a note of the design.
 */
export function notesInDesign(topology: Topology): readonly DesignNote[] {
  const description = { id: descriptionNoteId, text: topology.metadata.description };
  return [description, ...(topology.notes ?? [])].flatMap(({ id, text, on }: DesignNote) => {
    if (text.trim() === '') return [];
    return [on !== undefined && canHaveNote(topology, on) ? { id, text, on } : { id, text }];
  });
}

export function canHaveNote(topology: Topology, id: string): boolean {
  return (
    idsIn(topology.hosts).has(id) ||
    idsIn(locationsIn(topology)).has(id) ||
    devicesIn(topology).has(id)
  );
}

/**
 * Replaces the stored notes. For an empty list it removes the `notes` key, so that designs without
 * notes stay unchanged.
 */
export function withDesignNotes(topology: Topology, notes: readonly DesignNote[]): Topology {
  if (notes.length > 0) return { ...topology, notes: [...notes] };
  if (topology.notes === undefined) return topology;
  const rest = { ...topology };
  delete rest.notes;
  return rest;
}
