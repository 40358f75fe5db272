import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  localizedTexts,
  message,
  renderMessage,
  type Message,
} from '../../design/model/message.ts';
import { skippedInputLines } from '../../design/model/provenance/left-out.ts';
import { joinWithSemicolons } from '../../report/blocks/inline.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { countedConditionsOf } from '../../verdict/judge/counted-conditions.ts';
import { asSentences, describeNeeds } from '../../verdict/statement/statement.ts';
import { confirmId } from '../edit/answer-ids.ts';
import type { TerminalSection } from './layout.ts';
import type { ReportedDesign } from './shown-design.ts';

/** The colour is spelt out, so that it survives in a log. */
const labels = localizedTexts({
  green: 'Verdict (green)',
  amber: 'Verdict (amber)',
  red: 'Verdict (red)',
  none: 'Verdict',
});

const texts = localizedTexts({
  before: 'Before: {verdict}',
  others: 'The other assumptions: {conditions}.',
  confirm: 'If the import is correct, confirm it:',
});

/** The verdict, with each further sentence on its own line, and the earlier verdict if it differs. */
export function verdictSection(index: TopologyIndex, before?: TopologyIndex): TerminalSection {
  const said = judge(index);
  const { state, colour, sentence, otherwise, notes } = said;
  const head = asSentences([sentence]);
  const earlier = before && asSentences([judge(before).sentence]);
  const below = [
    otherAssumptions(index),
    ...[otherwise, describeNeeds(said), ...notes].map((each) => each && asSentences([each])),
    earlier &&
      renderMessage(earlier, 'en') !== renderMessage(head, 'en') &&
      message(texts.before, { verdict: earlier }),
  ];
  // The sentence of a sketch says that there is no verdict.
  const label = state !== 'sketch' && { label: labels[colour ?? 'none'] };
  return [{ ...label, head, tone: colour ?? 'strong', below }];
}

/** Spells out the verdict's “and 2 other assumptions hold”. */
export function otherAssumptions(index: TopologyIndex): Message | undefined {
  const conditions = countedConditionsOf(index);
  if (conditions.length === 0) return undefined;
  return message(texts.others, { conditions: joinWithSemicolons(conditions) });
}

/** What an import has left out or guessed. It stands before the verdict, which depends on it. */
export function unconfirmedSection({ checked: { index }, edit }: ReportedDesign): TerminalSection {
  const { incomplete } = judge(index);
  if (incomplete === undefined) return [];
  const below = skippedInputLines(index.topology.checks.leftOut).map(({ whole }) => whole);
  return [
    { head: asSentences([incomplete]), tone: 'amber', below },
    { head: texts.confirm, below: [{ command: edit(`--apply ${confirmId}`) }] },
  ];
}
