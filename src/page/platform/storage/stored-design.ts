import type { Topology } from '../../../design/model/topology.ts';
import { parseStoredDesign } from '../../../design/persistence/own-text.ts';
import type { ReadResult } from '../../../design/persistence/read-document.ts';

/** A design as stored in this browser. */
export interface StoredDesign {
  readonly id: string;
  readonly name: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  /** The document as JSON. The same design can be written in several ways: see `holdSameDesign`. */
  readonly text: string;
  /** When the design was moved to the trash, in milliseconds since 1970. Absent if it was not. */
  readonly trashedAt?: number | undefined;
}

const sources = new WeakMap<Topology, string>();

/**
 * The stored text from which `readStoredDesign` created this exact object. Undefined for any other
 * object, such as an edited design.
 */
export function storedTextOf(topology: Topology): string | undefined {
  return sources.get(topology);
}

/**
 * Reads a design from the storage of this device. Quorate wrote it, so it is JSON. The reader that
 * also supports YAML and explains errors is loaded only for a damaged design.
 */
export async function readStoredDesign({
  text,
  name,
}: Pick<StoredDesign, 'text' | 'name'>): Promise<ReadResult> {
  const topology = parseStoredDesign(text);
  const result: ReadResult =
    topology === undefined
      ? (await import('../../../design/persistence/read-document.ts')).readDocument(text, name)
      : { ok: true, topology };
  if (result.ok) sources.set(result.topology, text);
  return result;
}
