import { useEffect, useState } from 'react';
import { useJob } from '../../platform/react/use-job.ts';
import { useDocument, useSession } from '../../platform/react/workspace.tsx';

export interface AnalysisControl {
  /** What runs, and its finished share. Null if nothing runs or has reported yet. */
  readonly progress: { readonly part: 'analysis' | 'changes'; readonly share: number } | null;
  /** Whether the user cancelled before all results were there. */
  readonly cancelled: boolean;
  /** Error message of a failed computation. */
  readonly error: string | null;
  /** Cancels the computation and keeps the results so far. */
  readonly cancel: () => void;
  /** Starts a new computation for the current design. */
  readonly restart: () => void;
}

/**
 * Keeps the exact analysis of the open design, and the search for the best changes, up to date
 * while the caller is mounted. The results stay in the session store, so the panel shows them at
 * once when it is opened again.
 */
export function useAnalysis(): AnalysisControl {
  const { topology, revision } = useDocument(({ topology, revision }) => ({ topology, revision }));
  const known = useSession((state) => state.analysis);
  const setAnalysis = useSession((state) => state.setAnalysis);
  const [cancelledAt, setCancelledAt] = useState<number | null>(null);
  const cancelled = cancelledAt === revision;
  const isAnalysed = known.analysis?.revision === revision;
  const hasChanges = known.changes?.revision === revision;
  const analysis = useJob('analyse', cancelled || isAnalysed ? null : topology);
  const changes = useJob('nextChanges', cancelled || hasChanges ? null : topology);

  useEffect(() => {
    if (analysis.result !== null) setAnalysis({ analysis: { revision, value: analysis.result } });
  }, [analysis.result, revision, setAnalysis]);
  useEffect(() => {
    if (changes.result !== null) setAnalysis({ changes: { revision, value: changes.result } });
  }, [changes.result, revision, setAnalysis]);

  const part = isAnalysed ? 'changes' : 'analysis';
  const share = isAnalysed ? changes.progress : analysis.progress;
  return {
    progress: share === null ? null : { part, share },
    cancelled,
    error: analysis.error ?? changes.error,
    cancel: () => setCancelledAt(revision),
    restart: () => {
      setCancelledAt(null);
      analysis.again();
      changes.again();
    },
  };
}
