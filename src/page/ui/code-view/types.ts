export type CodeLanguage =
  | 'yaml'
  | 'shell'
  | 'nginx'
  | 'ini'
  | 'haproxy'
  | 'keepalived'
  | 'mermaid'
  | 'markdown'
  | 'json'
  | 'toml'
  | 'text';

/** The texts of the search panel. */
export interface CodeLabels {
  find: string;
  next: string;
  previous: string;
  all: string;
  matchCase: string;
  regexp: string;
  byWord: string;
  close: string;
  /** Read by screen readers before the line of the match. */
  currentMatch: string;
  /** Read by screen readers between the match and its line number. */
  onLine: string;
  /** Name for an invisible character, for example one that changes the writing direction. */
  controlCharacter: string;
}

/** An error in the text of an editor. */
export interface CodeMarker {
  /** From 1. A line or column after the end is drawn at the end. */
  line: number;
  /** From 1, in UTF-16 code units. */
  column: number;
  message: string;
}

export interface CodeEditorProps {
  value: string;
  /** Called when the user edits the text, but not when `value` changes. */
  onChange: (value: string) => void;
  readOnly?: boolean | undefined;
  /** Accessible name. */
  ariaLabel: string;
  labels: CodeLabels;
  /** Underlined in the text. */
  markers?: readonly CodeMarker[] | undefined;
  /** Numbers of the lines to mark as changed, from 1. */
  changedLines?: readonly number[] | undefined;
  /**
   * Replaces the editor's undo. If it returns false, the editor undoes the text typed since the
   * last `savepoint`.
   */
  onUndo?: (() => boolean) | undefined;
  onRedo?: (() => boolean) | undefined;
  /** A new value starts a new group in the editor's own undo history. */
  savepoint?: unknown;
  /** Called when Escape is pressed, so that the caller can move the focus out of the editor. */
  onEscape?: (() => void) | undefined;
}
