import { localizedTexts, type Localized } from '../../design/model/message.ts';
import { endpointTerms } from './endpoints.ts';
import { ideaTerms } from './ideas.ts';
import { hostTerms } from './hosts.ts';
import { placeTerms } from './places.ts';
import type { Term, WrittenTerm } from './term.ts';

export interface TermGroup {
  readonly id: string;
  readonly name: Localized;
  readonly terms: readonly Term[];
}

function localizedTerm({ id, sources, related, ...texts }: WrittenTerm): Term {
  return { id, sources, related, ...localizedTexts(texts) };
}

/** All glossary terms by group, in display order. */
export const termGroups: readonly TermGroup[] = [
  { id: 'ideas', name: { en: 'Terms in the verdict' }, terms: ideaTerms.map(localizedTerm) },
  { id: 'machines', name: { en: 'Components and hosts' }, terms: hostTerms.map(localizedTerm) },
  { id: 'places', name: { en: 'Failure domains' }, terms: placeTerms.map(localizedTerm) },
  { id: 'endpoints', name: { en: 'Endpoints and links' }, terms: endpointTerms.map(localizedTerm) },
];

export const terms: readonly Term[] = termGroups.flatMap((group) => group.terms);
