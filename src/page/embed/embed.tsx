import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { shareLink } from '../../design/share/share-link.ts';
import { severitiesByElement } from '../features/canvas/scene/severities.ts';
import { createAssessmentClient } from '../platform/jobs/assessment-client.ts';
import { folderAddress } from '../platform/browser/page-address.ts';
import { shownTitle } from '../platform/export/shown-title.ts';
import type { Assessment } from '../store/assessment.ts';
import { SeverityIcon } from '../ui/severity-icon.tsx';
import styles from './embed.module.css';
import type { Loaded } from './load-design.ts';
import { EmbeddedPicture } from './picture.tsx';
import { texts, type Translator } from './texts.ts';
import { VerdictLine } from './verdict-line.tsx';

export interface EmbedProps {
  readonly loaded: Loaded;
  readonly theme: 'light' | 'dark';
  readonly speech: Translator;
}

/** A read-only design with its verdict, or an error message. */
export function Embed({ loaded, theme, speech }: EmbedProps): ReactNode {
  if (loaded.ok) return <Design topology={loaded.topology} theme={theme} speech={speech} />;
  return (
    <main className={styles['problem']} role="alert">
      <SeverityIcon severity="error" size={18} />
      <p>{speech.say(loaded.message)}</p>
    </main>
  );
}

interface DesignProps extends Omit<EmbedProps, 'loaded'> {
  readonly topology: Topology;
}

function Design({ topology, theme, speech }: DesignProps): ReactNode {
  const index = useMemo(() => indexTopology(topology), [topology]);
  const { assessment, error } = useAssessment(topology);
  const severities = useMemo(
    () => severitiesByElement(assessment?.diagnostics ?? []),
    [assessment],
  );
  const openAt = useMemo(() => {
    const link = shareLink(topology, folderAddress());
    return link.ok ? link.url : null;
  }, [topology]);
  const { failureDomains, hosts, endpoints } = topology;
  const title = shownTitle(topology, speech.language, () => index);
  useEffect(() => {
    document.title = `${title} – Quorate`;
  }, [title]);
  return (
    <div className={styles['embed']}>
      <VerdictLine {...{ title, assessment, error, openAt, speech }} />
      {failureDomains.length + hosts.length + endpoints.length === 0 ? (
        <main className={styles['problem']}>
          <p>{speech.pick(texts.empty)}</p>
        </main>
      ) : (
        <EmbeddedPicture {...{ index, title, theme, severities, speech }} />
      )}
    </div>
  );
}

/** Verdict and problems, computed in a worker as in the designer. */
function useAssessment(topology: Topology): {
  assessment: Assessment | null;
  error: string | null;
} {
  const [assessment, setAssessment] = useState<Assessment | null>(null);
  const [error, setError] = useState<string | null>(null);
  useEffect(() => {
    const assessor = createAssessmentClient({
      onStart: () => undefined,
      onResult: setAssessment,
      onError: setError,
    });
    assessor.ask({ topology, revision: 0 });
    return () => assessor.dispose();
  }, [topology]);
  return { assessment, error };
}
