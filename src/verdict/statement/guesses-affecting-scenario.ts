import { DesignDraft } from '../../design/commands/draft.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import type { UnknownFact } from '../../design/model/provenance/unknown-facts.ts';
import { areUnknownLocationsDecisive } from '../analysis/decisive-locations.ts';
import type { Scenario } from '../analysis/verdict.ts';
import { hostsPossiblyIn, unknownLocations } from '../unknown/location-question.ts';
import { questionOf } from '../unknown/questions.ts';
import { similarLocationIds } from '../unknown/same-location-question.ts';
import { allGuessedFacts } from './place-facts.ts';

/**
 * For each guessed fact, the designs that result from each possible answer to its question. A
 * location that does not change the verdict can still decide a scenario with more failures.
 */
const designsPerAnswer = memoizeWeak((index: TopologyIndex) =>
  [
    ...allGuessedFacts(index),
    ...(areUnknownLocationsDecisive(index) ? [] : unknownLocations(index)),
  ].map((fact) => ({
    fact,
    designs: (questionOf(index, fact)?.answers ?? []).map(({ commands }) => {
      const draft = new DesignDraft(index);
      for (const command of commands) draft.run(command);
      return draft.index;
    }),
  })),
);

/**
 * Returns the guessed facts for which another answer makes the scenario worse, alone or if the
 * hosts with an uncertain location fail too.
 */
export function guessesAffectingScenario(
  index: TopologyIndex,
  scenario: Scenario,
  isWorse: (design: TopologyIndex, scenario: Scenario) => boolean,
): readonly UnknownFact[] {
  const guesses = designsPerAnswer(index).map((guess) => ({
    ...guess,
    lost: possiblyAlsoFailed(index, guess.fact, scenario.failed),
  }));
  const canWorsen = ({ designs, lost }: (typeof guesses)[number], more: readonly string[]) => {
    const wider = { ...scenario, failed: [...scenario.failed, ...lost, ...more] };
    return designs.some((design) => isWorse(design, wider));
  };
  const rest = guesses.filter((guess) => !canWorsen(guess, []));
  const lost = rest.flatMap((guess) => guess.lost);
  const together = lost.length === 0 ? [] : rest.filter((guess) => canWorsen(guess, lost));
  // If guesses matter only in combination, report just those about locations. The others are
  // harmless if the locations are as drawn.
  const harmless = together.length === 0 ? rest : rest.filter((guess) => guess.lost.length === 0);
  return guesses.flatMap((guess) => (harmless.includes(guess) ? [] : [guess.fact]));
}

/**
 * Returns the hosts or locations that may also be down with `failed`, given an uncertain location.
 * Trying each answer is not enough, because one answer places only one host or merges only two
 * names.
 */
function possiblyAlsoFailed(
  index: TopologyIndex,
  unknown: UnknownFact,
  failed: readonly string[],
): readonly string[] {
  if (unknown.fact === 'location') return hostsPossiblyIn(index, unknown, failed);
  return unknown.fact === 'same-location' ? similarLocationIds(index, unknown, failed) : [];
}
