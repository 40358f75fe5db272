import { id, textUpTo } from './primitives.ts';
import { z } from './z.ts';

export const noteLimits = { length: 1_000, count: 200 } as const;

/** Plain text for the reader. It means nothing to the cluster. */
export const noteSchema = z.looseObject({
  /** Unique among the notes. */
  id,
  text: textUpTo(noteLimits.length),
  /** The host or failure domain that the note is about. Absent if it is about the whole design. */
  on: z.optional(id),
});

export const notesSchema = z.array(noteSchema).check(z.maxLength(noteLimits.count));
