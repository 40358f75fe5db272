import type { TextTable } from '../../../locales/text-table.ts';

export const texts = {
  title: 'Glossary',
  description: 'Terms used in Quorate, and how they affect availability.',
  search: 'Search the glossary',
  list: 'All terms',
  noMatch: 'No term matches',
  noMatchText: 'Try another word, in English or Chinese.',
  matters: 'Why it matters',
  lost: 'If it is lost',
  related: 'See also',
  sources: 'Sources',
  marked: 'Highlighted in “{design}”',
  votes: {
    caption: 'Votes needed for etcd quorum',
    members: 'Voting members',
    quorum: 'Quorum',
    survives: 'Tolerated failures',
  },
} satisfies TextTable;
