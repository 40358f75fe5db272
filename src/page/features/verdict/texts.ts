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
    text: 'Parts of the imported files were left out or needed a guess.',
  },
  whatIf: 'What if…',
  allAnswers: 'Answer…',
  allFixes: 'Fix…',
  otherChoices: 'Other choices',
  front: {
    next: 'Next: how do clients reach the API?',
    choose: 'Choose…',
  },
  changes: 'One click makes these changes:',
  views: 'Views',
  dropAnywhere: 'Drop it anywhere',
  escape: 'Esc brings the start page back',
} satisfies TextTable;
