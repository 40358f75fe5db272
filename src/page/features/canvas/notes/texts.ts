import type { TextTable } from '../../../../locales/text-table.ts';

export const texts = {
  ofDesign: 'Note on the design',
  ofOwner: 'Note on {name}',
  named: '{note}: {text}',
  keys: 'Press Enter to edit the note, or Delete to remove it. Press Shift and an arrow key to move it to the next host or zone.',
  writingKeys: 'Press Enter to save the note, or Shift+Enter to start a new line.',
  placeholder: 'Write a note',
  remove: 'Delete the note',
  removed: 'Note deleted.',
} as const satisfies TextTable;
