import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { renderMessage, type Language } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { fullVerdictText } from '../../verdict/statement/statement.ts';
import { judge } from '../../verdict/judge/judge.ts';

/** The whole verdict of a design, as every output prints it. */
export function printedVerdict(
  design: Topology | TopologyIndex,
  language: Language = 'en',
): string {
  const index =
    'topology' in design && 'controlPlanes' in design
      ? (design as TopologyIndex)
      : indexTopology(design as Topology);
  return renderMessage(fullVerdictText(judge(index)), language);
}
