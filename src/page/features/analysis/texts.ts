import type { TextTable } from '../../../locales/text-table.ts';

export const texts = {
  title: 'Analysis',
  available: '{percent} available',
  computing: 'Analysing the design…',
  failed: 'The analysis failed ({error}). Your design is unchanged.',
  tooLarge: 'This design has too many failure combinations to list here.',
  these: {
    failures:
      '{count|This failure causes|These {count} failures cause} nearly all of the downtime.',
    pairs: '{count|This pair causes|These {count} pairs cause} nearly all of the downtime.',
    combinations: 'These {count} combinations cause nearly all of the downtime.',
  },
  estimated:
    'These shares of downtime are estimates. To refine them, enter your measured figures under “Assumptions”.',
  click: 'Click one to see what happens.',
  cause: { en: 'Cause', as: 'of downtime' },
  down: 'Downtime a year',
  share: 'Share of downtime',
  lost: 'What if these are lost?',
  more: 'and {count} more',
  other: 'Larger combinations',
  time: {
    little: '< 1 s',
    seconds: '{number} s',
    minutes: '{number} min',
    hours: '{number} h',
  },
  better: {
    computing: 'Looking for improvements…',
    none: 'No small change would reduce downtime significantly.',
    saves: 'Saves {time}',
    savesAnd: 'Saves {time}.',
    apply: 'Apply',
    applied: 'Applied: {change}',
    find: 'Find a more resilient design…',
  },
  assumptions: {
    title: 'Assumptions',
    program: { en: 'Process', as: 'on a host' },
    figure: '{name} {percent}%',
    independent: 'Failures are independent.',
    own: '{count} {count|element has its|elements have their} own availability figure, set in the inspector.',
    sources: 'Sources',
    source: '{name}: {source}',
    reset: 'Reset all to defaults',
  },
  model: 'A model, not a guarantee: operator errors, bad upgrades and full disks are not included.',
  csv: 'Export all failures as CSV',
} satisfies TextTable;
