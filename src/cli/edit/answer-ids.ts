/** This file gives each answer to a question the ID that `--apply` takes. */
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { message, type Message } from '../../design/model/message.ts';
import type { UnknownFact } from '../../design/model/provenance/unknown-facts.ts';
import { fileSlug, uniqueNames } from '../../format/slug.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { asSentences } from '../../verdict/statement/statement.ts';
import { correctionsOf, yesToBothOf } from '../../verdict/unknown/network-answers.ts';
import { questionOf, type FactAnswer } from '../../verdict/unknown/questions.ts';

/** The `--apply` id that confirms all that an import has left out or guessed. */
export const confirmId = 'confirm';

type AnswerWithId = FactAnswer & { readonly id: string };

/** A question about an unknown fact, whose answers can be applied by their ids. */
export interface OpenQuestion {
  readonly text: Message;
  readonly answers: readonly AnswerWithId[];
}

export function questionWithAnswerIds(
  index: TopologyIndex,
  fact: UnknownFact,
  ask = questionOf,
): OpenQuestion | undefined {
  const question = ask(index, fact);
  return question && { text: question.text, answers: withIds(fact, question.answers) };
}

function withIds(fact: UnknownFact, answers: readonly FactAnswer[]): AnswerWithId[] {
  const subject = fact.element ?? (fact.column && fileSlug(fact.column, 'unnamed'));
  const byElement = Map.groupBy(answers, ({ element = subject }) => element);
  return [...byElement].flatMap(([element, same]) => {
    const keys = uniqueNames(
      same.map(({ key }) => key),
      (key) => fileSlug(key, 'answer'),
    );
    return same.map((answer, at) => ({
      ...answer,
      id:
        fact.fact === 'left-out'
          ? confirmId
          : [fact.fact, element ?? [], keys[at]].flat().join(':'),
    }));
  });
}

/** “Yes to both” with what it confirms, if the verdict offers it. */
export function yesToBoth(index: TopologyIndex): AnswerWithId[] {
  const both = yesToBothOf(index, judge(index).facts);
  if (both === undefined) return [];
  const label = message(
    { en: '{one} {next}' },
    { one: asSentences([both.label]), next: both.effect },
  );
  return [{ ...both, label, id: 'network:yes' }];
}

/** For each need of the verdict, the answers which say that the network does not meet it. */
export function networkCorrections(index: TopologyIndex): AnswerWithId[][] {
  return judge(index).needs.map((need) => withIds(need.fact, correctionsOf(index, need)));
}
