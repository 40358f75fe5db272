import type { Term } from '../../../help/glossary/term.ts';
import { termGroups, type TermGroup } from '../../../help/glossary/terms.ts';
import { inLanguage, languages } from '../../../design/model/message.ts';

/** Finds terms that contain all words of the query, in either language. Keeps the groups. */
export function searchGlossary(query: string): readonly TermGroup[] {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  return termGroups
    .map((group) => ({
      ...group,
      terms: group.terms.filter((term) => {
        const text = searchableTextOf(term);
        return words.every((word) => text.includes(word));
      }),
    }))
    .filter((group) => group.terms.length > 0);
}

function searchableTextOf({ id, name, question, what }: Term): string {
  const texts = languages.flatMap((language) =>
    [name, question, what].map((text) => inLanguage(text, language)),
  );
  return [id, ...texts].join(' ').toLowerCase();
}
