import type { TextTable } from '../../../locales/text-table.ts';

export const texts = {
  title: 'Present',
  description:
    'Show failures one by one, in full screen or as pictures. Your choice of slides and their order are saved with the design.',
  start: 'Start',
  exportSvg: 'Export as SVG',
  exportPng: 'Export as PNG',
  exporting: 'Picture {number} of {of}…',
  exported: '{count} {count|picture was|pictures were} exported.',
  shown: 'Slides',
  others: 'Hidden',
  nothing: 'No slides selected.',
  earlier: 'Move up: {title}',
  later: 'Move down: {title}',
  movedTo: '{title} is now {number} of {of}.',
  of: 'Presentation of {name}',
  progress: '{number} / {of}',
  separator: '; ',
  turn: 'Slide navigation',
  previous: 'Previous',
  next: 'Next',
  leave: 'Exit the presentation',
  notes: 'Notes',
  times: 'Timing',
  state: {
    available: 'Available:',
    degraded: 'Available, no redundancy:',
    partial: 'Requests fail:',
    unavailable: 'Unavailable:',
  },
} satisfies TextTable;
