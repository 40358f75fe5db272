import type { TextTable } from '../../../locales/text-table.ts';

export const texts = {
  label: 'Verdict',
  checking: 'Checking…',
  failed: 'The design could not be checked. {error}',
  toFill: '{count} to fill in',
  open: 'Open question:',
  colour: { green: 'Good:', amber: 'Warning:', red: 'Error:' },
  incomplete: {
    label: 'Not confirmed',
    text: 'Parts of the imported files were skipped or had to be guessed.',
  },
  whatIf: 'What if…',
  allAnswers: 'Answer…',
  allFixes: 'Fix…',
  otherChoices: 'Other choices',
  front: {
    next: 'Next: how do clients reach the API?',
    choose: 'Choose…',
  },
  changes: 'This makes the following changes:',
  views: 'Views',
  dropAnywhere: 'Drop it anywhere',
  escape: 'Press Esc to return to the start page',
} satisfies TextTable;
