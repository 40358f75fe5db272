import type { Topology } from '../../../design/model/topology.ts';
import {
  compareFileToDesign,
  type FileComparison,
  type KeptFile,
} from '../../../design/persistence/file-comparison.ts';
import { readDocument } from '../../../design/persistence/read-document.ts';
import { mergeDesigns } from '../../../design/working-copy/merge-designs.ts';
import { noWorker, runJob } from '../jobs/client.ts';

/** Runs in a worker, because comparing a large YAML file takes seconds. */
export async function compareInWorker(file: KeptFile): Promise<FileComparison> {
  try {
    return await runJob('fileStanding', file);
  } catch (error) {
    if (!(error instanceof Error) || error.message !== noWorker) throw error;
    // Without workers, compare in the page.
    return compareFileToDesign(file);
  }
}

/**
 * Three-way merge of the design and its changed file, with the last known text as the base.
 * Undefined on a conflict.
 */
export function mergedWithFile({ name, text, known, topology }: KeptFile): Topology | undefined {
  const [common, another] = known;
  // Two known texts mean that a write was interrupted, so the merge base is unknown.
  if (common === undefined || another !== undefined) return undefined;
  const [base, theirs] = [readDocument(common, name), readDocument(text, name)];
  return base.ok && theirs.ok ? mergeDesigns(base.topology, topology, theirs.topology) : undefined;
}
