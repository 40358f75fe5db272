import { useCallback, useEffect, useMemo, useState, type ReactNode } from 'react';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { shareLink } from '../../design/share/share-link.ts';
import { createAssessmentClient } from '../platform/jobs/assessment-client.ts';
import { folderAddress } from '../platform/browser/page-address.ts';
import { drawForEmbed, type EmbedLook } from '../platform/embed/embed-drawing.ts';
import {
  snapshotDrawing,
  snapshotViewIn,
  type EmbedSnapshot,
} from '../platform/embed/embed-snapshot.ts';
import { verdictForEmbed } from '../platform/embed/embed-verdict.ts';
import { shownTitle } from '../platform/export/shown-title.ts';
import type { Assessment } from '../store/assessment.ts';
import { severitiesByElement } from '../store/severities.ts';
import { SeverityIcon } from '../ui/severity-icon.tsx';
import styles from './embed.module.css';
import type { Loaded } from './load-design.ts';
import { EmbeddedPicture } from './picture.tsx';
import { texts, type Translator } from './texts.ts';
import { VerdictLine } from './verdict-line.tsx';

interface LookProps {
  readonly theme: 'light' | 'dark';
  readonly speech: Translator;
}

/** A read-only picture with its verdict, or an error message. */
export function Embed({ loaded, ...look }: LookProps & { readonly loaded: Loaded }): ReactNode {
  if (!loaded.ok) {
    return (
      <main className={styles['problem']} role="alert">
        <SeverityIcon severity="error" size={18} />
        <p>{look.speech.say(loaded.message)}</p>
      </main>
    );
  }
  return 'snapshot' in loaded ? (
    <Snapshot snapshot={loaded.snapshot} {...look} />
  ) : (
    <Design topology={loaded.topology} {...look} />
  );
}

/** Shows what embed code carries. It has no link to the designer, because it has no design. */
function Snapshot({
  snapshot,
  theme,
  speech,
}: LookProps & { readonly snapshot: EmbedSnapshot }): ReactNode {
  const { language } = speech;
  const { title, verdict } = snapshotViewIn(snapshot, language);
  const draw = useCallback(
    (look: EmbedLook) => snapshotDrawing(snapshot, language, look),
    [snapshot, language],
  );
  return (
    <div className={styles['embed']}>
      {verdict && <VerdictLine {...{ title, verdict, speech }} error={null} openAt={null} />}
      <EmbeddedPicture {...{ title, theme, draw, speech }} />
    </div>
  );
}

/** Draws and checks the whole design of a link or file. */
function Design({
  topology,
  theme,
  speech,
}: LookProps & { readonly topology: Topology }): ReactNode {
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
