import { useEffect, useState } from 'react';
import type { Bundle } from '../../../bundle/bundle.ts';
import type { FilesInput } from '../../platform/jobs/files.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useDocument, useLanguage } from '../../platform/react/workspace.tsx';

interface Built extends FilesInput {
  readonly bundle: Bundle;
}

/** Number of cached bundles: the current one, and a few for undo. */
const mostKept = 4;
/** Newest first. Kept while the panel is closed, so that it can show the last bundle at once. */
let kept: readonly Built[] = [];

export interface WrittenBundle {
  /** The latest complete bundle. It can belong to an earlier revision of the design. */
  readonly bundle: Bundle | null;
  readonly writing: boolean;
  /** The finished share from 0 to 1, if writing takes long. */
  readonly progress: number | null;
  readonly error: string | null;
}

/** Writes the bundle of the open design in a worker after each change. */
export function useBundle(): WrittenBundle {
  const language = useLanguage();
  const topology = useDocument((state) => state.topology);
  const known = kept.find((built) => built.topology === topology && built.language === language);
  const { result, error, progress } = useJob('bundle', known ? null : { topology, language });
  useEffect(() => {
    if (result !== null) {
      kept = [{ topology, language, bundle: result }, ...kept].slice(0, mostKept);
    }
  }, [topology, language, result]);

  const current = known?.bundle ?? result;
  const [shown, setShown] = useState(current);
  if (current !== null && current !== shown) setShown(current);
  const writing = current === null && error === null;
  return { bundle: current ?? shown, writing, progress, error };
}
