import type { TextTable } from '../../../locales/text-table.ts';

export const texts = {
  title: 'Rules',
  description: 'Every design is checked against {count} {count|rule|rules}.',
  search: 'Search rules',
  list: 'All rules',
  noMatch: 'No rule matches',
  noMatchText: 'Search by title, ID or group.',
  unknown: 'Rule “{id}” does not exist in this version',
  unknownText: 'It may come from a newer version, or have been renamed.',
  hereNone: 'No problems in this design',
  here: '{count} {count|problem|problems} in this design',
  loading: 'Loading the example…',
  failed: 'The example could not be loaded: {error}',
  region: '{heading}, as a picture',
} satisfies TextTable;
