import { listBlock, tableBlock, type Block } from '../../../src/report/blocks/block.ts';
import { writerPace, type WriteCount } from './writer.ts';

/** One row of the report. */
export interface PlayOutcome {
  readonly title: string;
  readonly release: string;
  readonly seconds: number;
  /** Undefined if no client wrote, as during the installation. */
  readonly writes: WriteCount | undefined;
  /** Seconds that the API may be away. Undefined without a prediction. */
  readonly predicted: number | undefined;
  readonly faults: readonly string[];
}

/** A request that is sent just before the recovery can still wait for its full timeout. */
const patience = (writerPace.timeoutMs + writerPace.everyMs) / 1000;

/** What is wrong with the writes of a play. */
export function faultsOfWrites(
  { lost, gap }: WriteCount,
  predicted = Infinity,
  losesWrites = false,
): string[] {
  return [
    ...(lost > 0 && !losesWrites ? [`${lost} acknowledged writes are lost.`] : []),
    ...(gap > predicted + patience ? [`No write for ${gap} s, but ${predicted} s predicted.`] : []),
  ];
}

export function outcomeBlocks(outcomes: readonly PlayOutcome[]): Block[] {
  const rows = outcomes.map(({ title, release, seconds, writes, predicted, faults }) => [
    title,
    release,
    `${seconds} s`,
    writes === undefined ? '' : `${writes.gap.toFixed(1)} s`,
    predicted === undefined || predicted === Infinity ? '' : `${predicted.toFixed(1)} s`,
    writes === undefined ? '' : `${writes.acknowledged}, ${writes.failed}, ${writes.lost}`,
    faults.length === 0 ? 'passed' : 'FAILED',
  ]);
  const head = ['Play', 'Release', 'Took', 'Longest gap', 'Predicted', 'Written, failed, lost', ''];
  const faults = outcomes.flatMap((outcome) =>
    outcome.faults.map((fault) => `${outcome.title}: ${fault.split('\n', 1)[0]}`),
  );
  return [tableBlock(head, rows), ...(faults.length === 0 ? [] : [listBlock(faults)])];
}
