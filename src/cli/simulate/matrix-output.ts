import { printTerminal } from '../../report/blocks/print-terminal.ts';
import { eventName } from '../../verdict/analysis/exact/describe-event.ts';
import {
  failureMatrix,
  type FailureMatrix,
  type FailureOutcome,
} from '../../verdict/analysis/scenario/failure-matrix.ts';
import { matrixCondition, matrixCsv, matrixTable } from '../../report/failure-matrix-table.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { renderMessage, type Language } from '../../design/model/message.ts';
import type { Invocation } from '../command.ts';
import { failingKindOf, printedName } from '../names.ts';
import { withProgress } from '../output/progress.ts';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { conditionJson } from '../analyze/analysis-json.ts';

/** The effects of every single failure, and whether the API is available without one. */
export function printMatrix(
  index: TopologyIndex,
  format: 'text' | 'markdown' | 'csv' | 'json',
  { language, environment }: Pick<Invocation, 'language' | 'environment'>,
): { text: string; available: boolean } {
  const matrix = withProgress(failureMatrix(index), environment);
  const condition = format === 'csv' && matrixCondition(index);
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
        [matrixTable(index, matrix, language), matrixCondition(index)],
        language,
      );
    case 'csv':
      return matrixCsv(index, matrix, language);
    case 'json':
      return `${JSON.stringify(failureMatrixJson(index, matrix, language))}\n`;
    case 'text':
      return printTerminal(
        [matrixTable(index, matrix, language), matrixCondition(index)],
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
    rows: rows.map(({ id, how, seenFrom, outcome: result }) => ({
      kind: failingKindOf(index, id),
      id,
      name: renderMessage(eventName(index, id), language),
      how,
      seenFrom,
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
