import { useCallback, useEffect, useMemo, useState, type ReactNode } from 'react';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { shareLink } from '../../design/share/share-link.ts';
import { createAssessmentClient } from '../platform/jobs/assessment-client.ts';
import { folderAddress } from '../platform/browser/page-address.ts';
import { drawForEmbed, type EmbedLook } from '../platform/embed/embed-drawing.ts';
import { verdictForEmbed } from '../platform/embed/embed-verdict.ts';
import { shownTitle } from '../platform/export/shown-title.ts';
import type { Assessment } from '../store/assessment.ts';
import { severitiesByElement } from '../store/severities.ts';
import styles from './embed.module.css';
import { EmbeddedPicture, type PictureProps } from './picture.tsx';
import { texts } from './texts.ts';
import { VerdictLine } from './verdict-line.tsx';

/** Draws and checks the whole design of a link or file. */
export function WholeDesign({
  topology,
  theme,
  speech,
}: Pick<PictureProps, 'theme' | 'speech'> & { readonly topology: Topology }): ReactNode {
  const { language } = speech;
  const index = useMemo(() => indexTopology(topology), [topology]);
  const { assessment, error } = useAssessment(topology);
  const draw = useCallback(
    (look: EmbedLook) =>
      drawForEmbed(index, severitiesByElement(assessment?.diagnostics ?? []), {
        ...look,
        language,
      }),
    [index, assessment, language],
  );
  const openAt = useMemo(() => {
    const link = shareLink(topology, folderAddress());
    return link.ok ? link.url : null;
  }, [topology]);
  const { failureDomains, hosts, endpoints } = topology;
  const title = shownTitle(topology, language, () => index);
  const verdict = assessment && verdictForEmbed(assessment, language);
  return (
    <div className={styles['embed']}>
      <VerdictLine {...{ title, verdict, error, openAt, speech }} />
      {failureDomains.length + hosts.length + endpoints.length === 0 ? (
        <main className={styles['problem']}>
          <p>{speech.pick(texts.empty)}</p>
        </main>
      ) : (
        <EmbeddedPicture {...{ title, theme, draw, speech }} />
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
