import type { TextTable } from '../../../locales/text-table.ts';

export const texts = {
  label: 'Verdict',
  checking: 'Checking…',
  failed: 'The design could not be checked. {error}',
  toFill: '{count} to fill in',
  open: 'Open question:',
  colour: { green: 'Good:', amber: 'Warning:', red: 'Error:' },
  comma: ', ',
  availability: {
    text: 'Share of time the API serves reads and writes, computed from how often each element fails and what it takes down.',
    figures: 'Assumed availability: {figures}.',
    figure: '{what} {percent}%',
    zone: 'zone',
    host: 'host',
    'cloud-lb': 'cloud load balancer',
    'external-lb': 'external load balancer',
    'load-balancer': 'load balancer',
    'control-plane': 'master',
    etcd: 'etcd member',
    promise:
      'This is a model, not a guarantee. Most real outages come from operator errors and bad upgrades.',
    press: 'Click to open the analysis and change the assumptions.',
  },
  incomplete: {
    label: 'Incomplete',
    text: 'Parts of the imported files were left out or needed a guess.',
  },
  whatIf: 'What if…',
  goal: { missed: 'Goal missed: show the way', is: 'The goal: {goal}' },
  otherAnswer: 'Other answers…',
  front: {
    next: 'Next: how do clients reach the API?',
    choose: 'Choose…',
    ask: 'How do clients reach the API?',
  },
  showProblems: 'Show the problems',
  correct: 'Correct the value',
  changes: 'One click makes these changes:',
  views: 'Views',
  dropAnywhere: 'Drop it anywhere',
  escape: 'Esc brings the start page back',
} satisfies TextTable;
