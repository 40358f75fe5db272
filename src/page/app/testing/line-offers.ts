import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage, type Message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { runToEnd } from '../../../design/model/utils/run-to-end.ts';
import { labelAmongRepairs } from '../../../advice/describe-repair.ts';
import { loadBalancingMenu } from '../../../advice/load-balancing-menu.ts';
import { assessDesign } from '../../platform/jobs/assess.ts';
import { verdictLineButtons } from '../../store/verdict-line-buttons.ts';

const inEnglish = (text: Message): string => renderMessage(text, 'en');

/** What the verdict line offers to a user who has typed no wrong value. */
export function lineOffers(topology: Topology, past: readonly Topology[]) {
  const assessment = runToEnd(assessDesign({ revision: 0, topology }));
  const { remedy, otherRepairs = [], statement } = assessment;
  const buttons = verdictLineButtons(assessment);
  const sentence = inEnglish(statement.sentence);
  const improves = ({ verdict }: { verdict: typeof statement }): boolean =>
    verdict.colour !== 'red' || inEnglish(verdict.sentence) !== sentence;
  const hasWayOut = (): boolean =>
    buttons.are === 'front' || 'orFront' in buttons
      ? loadBalancingMenu(indexTopology(topology), undefined, past).fronts.some(improves)
      : buttons.are === 'answers' || [remedy ?? [], otherRepairs].flat().some(improves);
  const others = otherRepairs.map((each) => labelAmongRepairs(each, remedy));
  return {
    remedy,
    labels: [remedy?.label ?? [], others].flat().map(inEnglish),
    deadEnd:
      statement.colour === 'red' && !hasWayOut() ? `${buttons.are} ${statement.cause?.rule}` : '',
  };
}
