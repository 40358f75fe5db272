import { inEnglish } from './tell-scenario.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { applyFix } from '../../verdict/diagnostics/fix.ts';
import { checkDesign } from '../../verdict/diagnostics/run.ts';
import { questionOf } from '../../verdict/unknown/questions.ts';
import { judge } from '../../verdict/judge/judge.ts';

/** The verdict, if it depends on an open question. */
export const conditionalVerdictText = (design: Topology): string | undefined => {
  const { state, sentence: text } = judge(indexTopology(design));
  return state === 'depends' ? `${inEnglish(text)}.` : undefined;
};

/**
 * Answers the verdict's first open question with `label`. Returns the new design, its problems and
 * its remaining unknown facts.
 */
export function answerFirstQuestion(design: Topology, label: string) {
  const index = indexTopology(design);
  const [fact] = judge(index).facts;
  const answers = fact === undefined ? [] : (questionOf(index, fact)?.answers ?? []);
  const answer = answers.find((each) => inEnglish(each.label) === label);
  const after = answer && applyFix(design, answer);
  if (after === undefined) throw new Error(`no answer ${label}`);
  const { diagnostics, unknown } = checkDesign(indexTopology(after));
  return {
    after,
    rules: diagnostics.map(({ rule }) => rule),
    unknown: unknown.map((each) => each.fact),
    sentence: conditionalVerdictText(after),
  };
}
