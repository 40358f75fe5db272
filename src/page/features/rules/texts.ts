import type { TextTable } from '../../../locales/text-table.ts';

export const texts = {
  title: 'Rules',
  description: '{count} {count|rule checks|rules check} every design.',
  search: 'Search rules',
  list: 'All rules',
  noMatch: 'No rule matches',
  noMatchText: 'Search by title, ID or group.',
  unknown: 'This version has no rule “{id}”',
  unknownText: 'It may come from a newer version, or have been renamed.',
  hereNone: 'No problems in this design',
  here: '{count} {count|problem|problems} in this design',
  loading: 'Loading the example…',
  failed: 'The example could not be loaded: {error}',
  region: '{heading}, as a picture',
} satisfies TextTable;
