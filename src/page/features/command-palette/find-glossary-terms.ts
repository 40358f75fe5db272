import type { Term } from '../../../help/glossary/term.ts';
import { terms } from '../../../help/glossary/terms.ts';
import { inLanguage, languages, type Language } from '../../../design/model/message.ts';
import { fuzzyMatch, type TextRange } from '../../platform/search/fuzzy.ts';
import { withSynonyms } from '../../platform/search/synonyms.ts';

export interface FoundTerm {
  readonly term: Term;
  /**
   * The match score. It is lower than for an equally matching action or element, because most users
   * want to do something.
   */
  readonly score: number;
  /** Parts of the question that match the query. */
  readonly ranges: readonly TextRange[];
}

const weight = 0.5;

/** Finds glossary terms by question or name in either language, best matches first. */
export function findGlossaryTerms(query: string, language: Language): readonly FoundTerm[] {
  if (query.trim() === '') return [];
  return terms
    .flatMap((term) => {
      const question = fuzzyMatch(query, inLanguage(term.question, language));
      const best = Math.max(
        question?.score ?? 0,
        ...withSynonyms(
          languages.flatMap((spoken) => [
            inLanguage(term.name, spoken),
            inLanguage(term.question, spoken),
          ]),
        ).map((text) => fuzzyMatch(query, text)?.score ?? 0),
      );
      return best > 0 ? [{ term, score: weight * best, ranges: question?.ranges ?? [] }] : [];
    })
    .toSorted((a, b) => b.score - a.score);
}
