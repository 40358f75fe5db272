import { historyLimit, type History } from '../../../design/commands/history.ts';
import type { Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';

/** An earlier state of the open design. */
export interface EarlierState {
  readonly id: string;
  /**
   * The label of the edit that followed this state. Null for the state in which the design was
   * opened.
   */
  readonly step: Message | null;
  /**
   * Whether the first steps are no longer stored. The state is then the oldest known one, not the
   * opened one.
   */
  readonly truncated: boolean;
  readonly topology: Topology;
}

/** Maximum number of steps in the list. */
const mostSteps = 30;

/** The state as opened first, then the states before the last steps, newest first. */
export function undoHistoryStates({ past }: History): readonly EarlierState[] {
  const [oldest, ...later] = past;
  if (oldest === undefined) return [];
  const truncated = past.length >= historyLimit;
  const steps = later.slice(-mostSteps).map(({ topology, label }, at): EarlierState => {
    const number = past.length - Math.min(mostSteps, later.length) + at + 1;
    return { id: `step-${number}`, step: label, truncated: false, topology };
  });
  return [
    { id: 'opened', step: null, truncated, topology: oldest.topology },
    ...steps.toReversed(),
  ];
}
