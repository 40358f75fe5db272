import type { TextTable } from '../../locales/text-table.ts';

export const texts = {
  menu: 'Menu',
  export: 'Export',
  linkHint: 'The link contains the full design, including all addresses',
  readOnly: 'Read-only',
  editCopy: 'Edit a copy',
  empty: 'Empty design',
  designs: 'Designs',
  close: 'Close',
  loading: 'Loading…',
  dropFiles:
    'Drop to open a design, a picture exported from Quorate, a Mermaid diagram or your cluster’s config files',
  saveState: {
    saved: 'Saved in this browser',
    saving: 'Saving…',
    failed: 'Not saved in this browser',
  },
  disk: {
    saved: 'Saved to {file}',
    saving: 'Saving…',
    asks: 'Save to {file}',
    changed: '{file} changed on disk',
    unreadable: '{file} cannot be read',
    refused: 'Edits not saved to {file}',
    gone: '{file} is missing',
    closed: 'Not connected to {file}',
    failed: 'Could not save to {file}',
  },
  diskChanged: {
    title: '{file} changed on disk',
    text: 'The file changed on disk while you were editing the design here. Nothing was overwritten. Choose which to keep, and the other is saved as a version.',
    theirs: 'Load the file',
    mine: 'Overwrite the file',
    both: 'Save mine as…',
  },
  diskUnreadable: {
    title: '{file} cannot be read',
    text: '{reason} The design shown here is unchanged. Quorate will reload the file as soon as it changes.',
  },
  diskRefused:
    '{reason} Your edits are kept in this browser. Quorate will retry as soon as the file or the design changes.',
  diskGone: {
    text: 'The file was moved or deleted. Your edits are kept in this browser, and will be saved as soon as the file is restored.',
    create: 'Create the file again',
  },
  diskClosed:
    'The quorate open command has stopped. Your edits are kept in this browser. To save them to the file, run the command again on the same port.',
  toasts: { label: 'Notifications', dismiss: 'Dismiss', stopTask: 'Cancel' },
  update: {
    ready: 'A new version is ready',
    keeps: 'Your design is kept.',
    fails: 'This is an old version of Quorate',
    withoutOffline:
      'Updates cannot be installed, probably because a proxy or a browser extension is modifying the pages. Reload to get the new version, without offline support. Your designs are kept.',
    reload: 'Reload',
    notKept: 'Your latest edits are not saved in this browser',
    saveFirst: 'Save to a file first (Ctrl/Cmd+S), or you will lose them when you reload.',
    reloadAnyway: 'Reload anyway',
  },
  regions: {
    toolbar: 'Tools',
    palette: 'Palette',
    canvas: 'Canvas',
    inspector: 'Inspector',
    changes: 'Differences',
    panel: 'Panel',
    resizeSheet: 'Sheet height',
  },
  fromFile: 'From {name}',
  fromFiles: 'From {count} files',
  dock: { label: 'Panels', design: 'Design', whatIf: 'What if', import: 'Import' },
  crash: {
    title: 'This part of the page crashed',
    text: 'Your design is safe in this browser. Try again. If it crashes again, save to a file and report the details.',
    pageTitle: 'Quorate crashed',
    pageText:
      'Save your design to a file, then try again. If a browser extension translates or changes this page, turn it off.',
    save: 'Save to file',
    notLoaded: 'This part of the page did not load',
    tryOrReload:
      'You may be offline, or Quorate may have been updated. Try again or reload the page. Your design is saved in this browser.',
    retry: 'Try again',
    details: 'Details',
    copy: 'Copy details',
    copied: 'Copied',
  },
} satisfies TextTable;
