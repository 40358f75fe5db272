import type { JobResult } from '../jobs/jobs.ts';
import { useJob } from './use-job.ts';
import { useDocument, useLanguage } from './workspace.tsx';

/**
 * The size of the bundle, and whether it is ready to install. Null at first and for a design
 * without files. After an edit, the last answer stays until the worker has the next one.
 */
export function useBundleOutline(): JobResult<'bundleOutline'> | null {
  const language = useLanguage();
  const topology = useDocument((state) => state.topology);
  const isEmpty = topology.components.length === 0;
  const { latest } = useJob('bundleOutline', isEmpty ? null : { topology, language });
  return isEmpty ? null : (latest?.result ?? null);
}
