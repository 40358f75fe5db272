import type { TextTable } from '../../../../locales/text-table.ts';

export const texts = {
  ofDesign: 'Note on the design',
  ofOwner: 'Note on {name}',
  named: '{note}: {text}',
  keys: 'Enter changes the text, and Delete removes the note. Shift and an arrow key move the note to the next host or zone.',
  writingKeys: 'Enter saves the note. Shift and Enter begin a new line.',
  placeholder: 'Write a note',
  remove: 'Delete the note',
  removed: 'The note is deleted.',
} as const satisfies TextTable;
