/**
 * All `data-testid` values, shared by code and tests. In tests, prefer roles and names. Use a test
 * id only for an element without either.
 */
export const testIds = {
  dialog: 'dialog',
  dialogScrim: 'dialog-scrim',
  commandPalette: 'command-palette',
  toasts: 'toasts',
  toast: 'toast',
  codeEditor: 'code-editor',
  errorBoundary: 'error-boundary',
  palette: 'palette',
  /** A palette entry, by the kind of element that it adds. */
  paletteItem: (kind: string) => `palette-${kind}`,
  /** A template, by its id: on the empty canvas and in the list of templates. */
  template: (id: string) => `template-${id}`,
  templateVerdict: 'template-verdict',
  /** Whether and where the design is saved. */
  saveState: 'save-state',
  canvas: 'canvas',
  canvasHint: 'canvas-hint',
  /** The card that is dragged out of the palette, and the rows that are still empty. */
  cardInHand: 'card-in-hand',
  emptyRow: 'empty-row',
  /** The name field of the shape being renamed on the canvas. */
  renameField: 'rename-field',
  inspector: 'inspector',
  simulation: 'simulation',
  answer: 'answer',
  verdict: 'verdict',
  lineMenu: 'line-menu',
  toFill: 'to-fill',
  nextStep: 'next-step',
  step: 'step',
  verdictNeeds: 'verdict-needs',
  verdictSentence: 'verdict-sentence',
  /** The part of the verdict bar that shows the availability of the API. */
  downtime: 'yearly-downtime',
  analysis: 'analysis',
  library: 'library',
  presentation: 'presentation',
  /** The list of differences next to the canvas, and the strip above it. */
  changes: 'changes',
  imported: 'imported',
  changesLine: 'changes-line',
  diagram: 'diagram',
  configs: 'configs',
} as const;
