import { parseTopology } from '../model/parsing/parse-topology.ts';
import type { Topology } from '../model/topology.ts';
import { migrateDocument } from './migrations/migrate.ts';

/**
 * Returns a design as text for the browser's storage. It is written after every edit, so it must be
 * fast: keys are not sorted. For files and for comparisons, use `writeDocument`.
 */
export function serialiseForStorage(topology: Topology): string {
  return JSON.stringify(topology);
}

/**
 * Reads a design from JSON that Quorate wrote, or returns undefined. `readDocument` also reads YAML
 * and explains errors, but loads far more code.
 */
export function parseStoredDesign(text: string): Topology | undefined {
  try {
    const result = parseTopology(migrateDocument<unknown>(JSON.parse(text)));
    return result.ok ? result.topology : undefined;
  } catch {
    return undefined;
  }
}
