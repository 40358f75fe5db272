import type { TextTable } from '../../../locales/text-table.ts';

/** Texts that the first load does not need. */
export const storageTexts = {
  parted: {
    title: 'This design was edited in two tabs',
    text: '“{name}” was edited in another tab while you edited it here. Both versions are saved. Which one do you want to keep working on?',
    theirs: 'Use the other one, move mine to the trash',
    mine: 'Keep mine as a copy',
    copyOf: '{name} (copy)',
  },
  backup: {
    title: 'Your designs exist only in this browser',
    text: 'The browser may delete them when disk space runs low. Save this design to a file. To save all of them, click the design’s name and choose “Export all”.',
    inSafari:
      'Safari deletes them 7 days after your last visit. Save this design to a file. To save all of them, click the design’s name and choose “Export all”.',
    save: 'Save to a file',
  },
} satisfies TextTable;
