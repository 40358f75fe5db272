import { id, textUpTo, shapeId } from './primitives.ts';
import { z } from './z.ts';

export const noteLimits = { length: 1_000, count: 200 } as const;

/** A free-text note for readers. It has no effect on the cluster. */
export const noteSchema = z.looseObject({
  /** Unique among the notes. */
  id,
  text: textUpTo(noteLimits.length),
  /** The host, device or failure domain that the note is about. Absent for the whole design. */
  on: z.optional(shapeId),
});

export const notesSchema = z.array(noteSchema).check(z.maxLength(noteLimits.count));
