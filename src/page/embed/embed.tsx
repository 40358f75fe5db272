import { lazy, Suspense, useCallback, type ReactNode } from 'react';
import type { EmbedLook } from '../platform/embed/embed-drawing.ts';
import {
  snapshotDrawing,
  snapshotViewIn,
  type EmbedSnapshot,
} from '../platform/embed/embed-snapshot.ts';
import { SeverityIcon } from '../ui/severity-icon.tsx';
import styles from './embed.module.css';
import type { Loaded } from './load-design.ts';
import { EmbeddedPicture } from './picture.tsx';
import type { Translator } from './texts.ts';
import { VerdictLine } from './verdict-line.tsx';

/** Loaded on demand, because a snapshot needs no code that draws or checks a design. */
const WholeDesign = lazy(async () => ({
  default: (await import('./whole-design.tsx')).WholeDesign,
}));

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
    <Suspense>
      <WholeDesign topology={loaded.topology} {...look} />
    </Suspense>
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
      <VerdictLine {...{ title, verdict, speech }} error={null} openAt={null} />
      <EmbeddedPicture {...{ title, theme, draw, speech }} />
    </div>
  );
}
