import type { DBSchema } from 'idb';
import { historyLimit, type History, type HistoryEntry } from '../../../design/commands/history.ts';
import { message } from '../../../design/model/message.ts';
import { apiVersion, type Topology } from '../../../design/model/topology.ts';
import { holdSameDesign } from '../../../design/persistence/canonical-text.ts';
import { parseStoredDesign, serialiseForStorage } from '../../../design/persistence/own-text.ts';
import { lazyDatabase } from './database.ts';

/** The undo and redo steps of a design. */
export type UndoSteps = Pick<History, 'past' | 'future'>;

interface Row extends UndoSteps {
  readonly designId: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  /** The design that the steps belong to. */
  readonly topology: Topology;
}

interface HistorySchema extends DBSchema {
  steps: { key: string; value: Row; indexes: { savedAt: number } };
}

/** Number of designs whose steps are stored, and of steps in each direction. */
const most = { designs: 10, steps: historyLimit };

const database = lazyDatabase<HistorySchema>('quorate-history', (db) => {
  db.createObjectStore('steps', { keyPath: 'designId' }).createIndex('savedAt', 'savedAt');
});

/** The key under which version 0.14 stored the steps of a design. The next save deletes it. */
const earlierKeyOf = (designId: string): string => `${designId} quorate/v2`;

/**
 * Stores the undo steps of a design in this browser. IndexedDB keeps the parts that steps share only
 * once, so all steps are little larger than the design.
 */
export async function saveUndoSteps(
  designId: string,
  topology: Topology,
  { past, future }: UndoSteps,
): Promise<void> {
  const transaction = (await database()).transaction('steps', 'readwrite');
  const { store } = transaction;
  await store.put({
    designId,
    savedAt: Date.now(),
    topology,
    past: past.slice(-most.steps),
    future: future.slice(0, most.steps),
  });
  await store.delete(earlierKeyOf(designId));
  const oldest = await store.index('savedAt').getAllKeys();
  await Promise.all(oldest.slice(0, -most.designs).map((key) => store.delete(key)));
  await transaction.done;
}

/** Loads the stored undo steps of a design. `text` is the saved design at which they must end. */
export async function loadUndoSteps(
  designId: string,
  text: string,
): Promise<UndoSteps | undefined> {
  const db = await database();
  const row = (await db.get('steps', earlierKeyOf(designId))) ?? (await db.get('steps', designId));
  return row && undoStepsEndingAt(text, row);
}

const latest = message({ en: 'Latest edits' });

/**
 * Returns undo steps that end at the saved design `text`. Edits made after the steps were stored
 * become one step, “Latest edits”. Undefined if a step cannot be read.
 */
export function undoStepsEndingAt(
  text: string,
  { topology, past, future }: UndoSteps & Pick<Row, 'topology'>,
): UndoSteps | undefined {
  const isWhole = holdSameDesign(serialiseForStorage(topology), text);
  const [undone, redone] = (
    isWhole ? [past, future] : [[...past, { topology, label: latest }], []]
  ).map(readSteps);
  return undone && redone && { past: undone, future: redone };
}

/** Migrates the steps of another format. The others stay as they are, so that they share their parts. */
function readSteps(steps: readonly HistoryEntry[]): HistoryEntry[] | undefined {
  const read = steps.flatMap((step) => {
    if (step.topology.apiVersion === apiVersion) return step;
    const topology = parseStoredDesign(serialiseForStorage(step.topology));
    return topology === undefined ? [] : { ...step, topology };
  });
  return read.length === steps.length ? read : undefined;
}

export async function deleteUndoSteps(designId: string): Promise<void> {
  const db = await database();
  await Promise.all([designId, earlierKeyOf(designId)].map((key) => db.delete('steps', key)));
}
