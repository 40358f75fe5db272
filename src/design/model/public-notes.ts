import { notesInDesign } from './notes.ts';
import { findSecrets } from './secrets.ts';
import type { DesignNote, Topology } from './topology.ts';

/** The notes for pictures and documents. These are passed on, so no note with a secret is among them. */
export function publicNotes(topology: Topology): readonly DesignNote[] {
  return notesInDesign(topology).filter(({ text }) => findSecrets(text).length === 0);
}
