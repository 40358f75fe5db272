import type { NextChange } from '../../advice/next-changes.ts';
import { verdictForAnyPlacement } from '../../verdict/analysis/decisive-locations.ts';
import { analyseExactly, usualNodes } from '../../verdict/analysis/exact/analyse.ts';
import type { Analysis, CutSetGroup } from '../../verdict/analysis/exact/analysis.ts';
import { listCutSets } from '../../verdict/analysis/exact/cut-set-listing.ts';
import type { Verdict } from '../../verdict/analysis/verdict.ts';
import { recommendedChanges } from '../../advice/next-changes.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { bestCaseVerdictOf, type BetterCase } from '../../verdict/statement/dependence.ts';
import type { CliEnvironment } from '../command.ts';
import { withProgress } from '../output/progress.ts';

/** The data that `quorate analyze` prints. */
export interface AnalysisReport {
  readonly index: TopologyIndex;
  readonly verdict: Verdict;
  readonly analysis: Analysis;
  /**
   * All cut sets of the smallest order, as far as they can be listed. Contains one empty set if the
   * API is down without a failure.
   */
  readonly smallest: readonly (readonly string[])[];
  /** The recommended changes. Undefined unless `AnalyzeOptions.changes` is set. */
  readonly changes: readonly NextChange[] | undefined;
  /** The verdict if the unknown facts turn out well. Null if it does not depend on them. */
  readonly better: BetterCase | null;
}

export interface AnalyzeOptions {
  /** Highest order of the listed cut sets. Undefined for as many as possible. */
  readonly maxOrder: number | undefined;
  readonly changes: boolean;
}

/** Maximum number of sets that are listed one by one if they cannot be grouped. */
const mostListed = 1_000;

export function analysisReport(
  index: TopologyIndex,
  wishes: AnalyzeOptions,
  environment: Pick<CliEnvironment, 'progress'> = {},
): AnalysisReport {
  const { maxOrder } = wishes;
  const analysis = withProgress(
    analyseExactly(index, maxOrder === undefined ? {} : { maxOrder }),
    environment,
  );
  return {
    index,
    verdict: verdictForAnyPlacement(index),
    analysis,
    smallest: smallestCutSets(index, analysis),
    better: bestCaseVerdictOf(index),
    changes: wishes.changes ? withProgress(recommendedChanges(index), environment) : undefined,
  };
}

function smallestCutSets(
  index: TopologyIndex,
  { available, cutSets, groups }: Analysis,
): readonly (readonly string[])[] {
  if (!available) return [[]];
  const order = cutSets.countByOrder.findIndex((count) => count > 0n) + 1;
  if (order === 0) return [];
  const smallest = groups.filter((group) => group.order === order);
  if (smallest.length === 0) {
    return listCutSets(index, usualNodes)?.sets(order, 0, mostListed) ?? [];
  }
  return smallest.flatMap(expandCutSetGroup);
}

/**
 * Expands a group to its cut sets: every choice of blocks from each part, and of one element from
 * each block.
 */
export function expandCutSetGroup({ parts }: CutSetGroup): string[][] {
  return parts.reduce<string[][]>(
    (sets, { choose, blocks }) => {
      const choices = combinationsOf(blocks, choose).flatMap(cartesianProduct);
      return sets.flatMap((set) => choices.map((choice) => [...set, ...choice]));
    },
    [[]],
  );
}

function combinationsOf<T>(items: readonly T[], size: number): T[][] {
  if (size === 0) return [[]];
  return items.flatMap((item, at) =>
    combinationsOf(items.slice(at + 1), size - 1).map((rest) => [item, ...rest]),
  );
}

function cartesianProduct(blocks: readonly (readonly string[])[]): string[][] {
  return blocks.reduce<string[][]>(
    (sets, block) => sets.flatMap((set) => block.map((element) => [...set, element])),
    [[]],
  );
}
