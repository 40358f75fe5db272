import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { diagramVerdictText } from '../../verdict/statement/statement.ts';
import type { ImportCandidate } from '../import-candidate.ts';

/**
 * Whether an edit of a Mermaid text has made the verdict in its title false. A text without its
 * design lacks facts such as subnets, so there only a green title over a red verdict counts.
 */
export function hasOutdatedTitle({ result, edited, statedVerdict }: ImportCandidate): boolean {
  if (!result.ok || statedVerdict === undefined) return false;
  const { topology } = result.design;
  if (edited === undefined)
    return statedVerdict === 'green' && judge(indexTopology(topology)).colour === 'red';
  const titleOf = (design: Topology): string =>
    renderMessage(diagramVerdictText(judge(indexTopology(design))), 'en');
  return titleOf(edited.from) !== titleOf(topology);
}
