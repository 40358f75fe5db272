import type { Message } from '../model/message.ts';
import type { Topology } from '../model/topology.ts';

/** Maximum number of undo steps. Older steps are dropped. */
export const historyLimit = 200;

/** One step, with the document that it leads back to in `past`, or forward to in `future`. */
export interface HistoryEntry {
  readonly topology: Topology;
  readonly label: Message;
}

/** Undo and redo steps. The caller keeps the current document. Immutable. */
export interface History {
  /** Oldest first. The last one is undone next. */
  readonly past: readonly HistoryEntry[];
  /** The first one is redone next. */
  readonly future: readonly HistoryEntry[];
  /** Merge key of the last step, as long as further edits can still be merged into it. */
  readonly mergeKey: string | undefined;
}

export const emptyHistory: History = { past: [], future: [], mergeKey: undefined };

export interface Travel {
  readonly history: History;
  readonly topology: Topology;
  readonly label: Message;
}

/**
 * Records an edit of `before`. Consecutive edits with the same `mergeKey`, such as those of another
 * tab, become one step, with the label of the last edit. Undo, redo or another edit in between
 * starts a new step. The redo steps are dropped.
 */
export function recordEdit(
  history: History,
  before: Topology,
  label: Message,
  mergeKey?: string,
): History {
  const last = history.past.at(-1);
  const past =
    last !== undefined && mergeKey !== undefined && mergeKey === history.mergeKey
      ? history.past.with(-1, { topology: last.topology, label })
      : [...history.past.slice(1 - historyLimit), { topology: before, label }];
  return { past, future: [], mergeKey };
}

/** Undoes the last step. Undefined if there is none. */
export function undo(history: History, present: Topology): Travel | undefined {
  const last = history.past.at(-1);
  if (last === undefined) return undefined;
  return {
    topology: last.topology,
    label: last.label,
    history: {
      past: history.past.slice(0, -1),
      future: [{ topology: present, label: last.label }, ...history.future],
      mergeKey: undefined,
    },
  };
}

/** Redoes the next step. Undefined if there is none. */
export function redo(history: History, present: Topology): Travel | undefined {
  const [next, ...future] = history.future;
  if (next === undefined) return undefined;
  return {
    topology: next.topology,
    label: next.label,
    history: {
      past: [...history.past, { topology: present, label: next.label }],
      future,
      mergeKey: undefined,
    },
  };
}
