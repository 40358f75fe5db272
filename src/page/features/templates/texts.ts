import type { TextTable } from '../../../locales/text-table.ts';

export const texts = {
  title: 'Start from a template',
  description: 'Opens as a new design. Your current one stays in the list of designs.',
  good: 'Templates',
  bad: 'Common mistakes',
  use: 'Use template',
  useNamed: 'Use template: {name}',
} satisfies TextTable;
