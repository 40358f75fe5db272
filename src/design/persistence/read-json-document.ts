import { parseTopology } from '../model/parsing/parse-topology.ts';
import type { Topology } from '../model/topology.ts';
import { migrateDocument } from './migrations/migrate.ts';
import { normalisePlainValue } from './plain-value.ts';
import { readText } from './read-text.ts';

/** Reads a decoded document of this or an older version. */
export const migrateAndParse = (value: unknown): ReturnType<typeof parseTopology> =>
  parseTopology(migrateDocument(value));

/**
 * The largest file for the fast path, in bytes. Larger ones are left to `readDocument`, which
 * checks all limits.
 */
const mostBytes = 5_000_000;

/**
 * Fast path for a valid UTF-8 JSON design, without loading the YAML parser. Undefined for any other
 * file, which `readDocument` then reads or explains.
 */
export function readJsonDocument(
  bytes: Uint8Array,
): { topology: Topology; text: string } | undefined {
  if (bytes[0] !== 0x7b || bytes.length > mostBytes) return undefined;
  const content = readText(bytes, '');
  if (!content.ok) return undefined;
  const { text } = content;
  try {
    const value: unknown = JSON.parse(text);
    const result =
      normalisePlainValue(value, 20) === undefined ? migrateAndParse(value) : undefined;
    return result?.ok === true ? { topology: result.topology, text } : undefined;
  } catch {
    return undefined;
  }
}
