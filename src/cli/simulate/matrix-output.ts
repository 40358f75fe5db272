import { describeClientCaveat } from '../../verdict/statement/say-failure.ts';
import { printTerminal } from '../../report/blocks/print-terminal.ts';
import { failureEventName } from '../../verdict/analysis/exact/describe-event.ts';
import { linkName } from '../../verdict/analysis/scenario/cut-links.ts';
import {
  failureMatrix,
  type FailureMatrix,
  type FailureOutcome,
} from '../../verdict/analysis/scenario/failure-matrix.ts';
import {
  failureMatrixCaveat,
  failureMatrixCsv,
  failureMatrixTable,
} from '../../report/failure-matrix-table.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { renderMessage, type Language } from '../../design/model/message.ts';
import type { Invocation } from '../command.ts';
import { failureTargetKind, printedName } from '../names.ts';
import { withProgress } from '../output/progress.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { conditionJson } from '../analyze/analysis-json.ts';

/** The effects of every single failure, and whether the API is available without one. */
export function failureMatrixOutput(
  index: TopologyIndex,
  format: 'text' | 'markdown' | 'csv' | 'json',
  { language, environment }: Pick<Invocation, 'language' | 'environment'>,
): { text: string; available: boolean } {
  const matrix = withProgress(failureMatrix(index), environment);
  const condition = format === 'csv' && failureMatrixCaveat(index);
  if (condition) environment.log(renderMessage(condition, language));
  return {
    text: formatFailureMatrix(index, matrix, format, language),
    available: matrix.intact.api !== 'unavailable',
  };
}

function formatFailureMatrix(
  index: TopologyIndex,
  matrix: FailureMatrix,
  format: 'text' | 'markdown' | 'csv' | 'json',
  language: Language,
): string {
  switch (format) {
    case 'markdown':
      return printMarkdown(
        [
          failureMatrixTable(index, matrix, language),
          failureMatrixCaveat(index),
          describeClientCaveat(index),
        ],
        language,
      );
    case 'csv':
      return failureMatrixCsv(index, matrix, language);
    case 'json':
      return `${JSON.stringify(failureMatrixJson(index, matrix, language))}\n`;
    case 'text':
      return printTerminal(
        [
          failureMatrixTable(index, matrix, language),
          failureMatrixCaveat(index),
          describeClientCaveat(index),
        ],
        language,
      );
  }
}

function failureMatrixJson(
  index: TopologyIndex,
  { intact, rows }: FailureMatrix,
  language: Language,
) {
  return {
    condition: conditionJson(index, language),
    intact: outcomeJson(index, intact),
    rows: rows.map(({ id, how, link, leaderIn, seenFrom, places, outcome: result }) => ({
      kind: link ? 'zone-link' : failureTargetKind(index, id),
      id,
      name: renderMessage(link ? linkName(index, link) : failureEventName(index, id), language),
      how,
      ...(link && { leaderIn: leaderIn === undefined ? null : printedName(index, leaderIn) }),
      seenFrom,
      ...(places && { places: places.map((each) => printedName(index, each)) }),
      ...outcomeJson(index, result),
    })),
  };
}

function outcomeJson(index: TopologyIndex, result: FailureOutcome) {
  const { api, reads, causes, failingShare, etcd, vipHolders, controllers, moves } = result;
  return {
    api,
    reads,
    causes,
    failingShare,
    etcd: etcd.map(({ cluster, voters, up, quorum }) => ({
      cluster: printedName(index, cluster),
      voters,
      up,
      quorum,
    })),
    vipHolders: vipHolders.map(({ endpoint, holder }) => ({
      endpoint: printedName(index, endpoint),
      holder: holder === null ? null : printedName(index, holder),
    })),
    controllers,
    moves: moves.map(({ endpoint, from, to, takes }) => ({
      endpoint: printedName(index, endpoint),
      from: from === null ? null : printedName(index, from),
      to: to === null ? null : printedName(index, to),
      seconds: takes,
    })),
  };
}
