import type { TextTable } from '../../../locales/text-table.ts';

export const shortcutTexts = {
  close: 'Close',
  shortcuts: {
    title: 'Keyboard shortcuts',
    description: 'Use Tab and the arrow keys for everything else.',
    singleKeys: 'Single-key shortcuts',
    singleKeysHint:
      'Shortcuts that use a single letter, digit or symbol, such as A. Turn them off if you use voice control or hit keys by accident.',
    canvas: {
      title: 'On the canvas',
      walk: 'Move between shapes, in and out of zones and hosts',
      ends: 'Go to the first or last shape',
      select: 'Add to or remove from the selection',
      open: 'Open properties',
      menu: 'Open the shape’s menu',
      move: 'Move a host to the next zone, or swap a zone with its neighbour',
    },
    dragging: {
      title: 'While dragging on the canvas',
      area: 'Select an area: drag on the empty canvas, or hold this key to drag inside a zone',
      pan: 'Pan the view: use the mouse wheel or middle button, or hold this key',
      copy: 'Copy instead of move',
      stop: 'Cancel the drag',
    },
    hosts: {
      title: 'In Hosts',
      next: 'Keep the value and move down one cell',
      walk: 'Move between rows',
      ends: 'Go to the first or last cell',
      discard: 'Discard what you typed',
    },
    problems: {
      title: 'In the list of problems',
      walk: 'Move between rows, or to the first or last',
      open: 'Expand or collapse',
      show: 'Show on the canvas',
      fix: 'Preview the fix',
      waive: 'Waive with a reason',
    },
  },
} satisfies TextTable;
