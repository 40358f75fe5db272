import type { Localized } from '../message.ts';
import type { Topology } from '../topology.ts';

/** A design to start from. */
export interface Template {
  /** Id for `--template`, and the file name without `.ts`. */
  readonly id: string;
  readonly title: Localized;
  readonly description: Localized;
  /** What a bad example demonstrates. Absent for other templates. */
  readonly teaches?: Localized;
  /** Whether the design is complete and has no errors or warnings for its profile. */
  readonly good: boolean;
  /** Creates a new document each time, always the same. */
  readonly build: () => Topology;
}
