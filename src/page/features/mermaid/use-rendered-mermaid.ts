import { useEffect, useRef, useState } from 'react';
import type { Size } from '../../../design/layout/rect.ts';
import { message, type Message } from '../../../design/model/message.ts';
import { drawDiagramImage, undrawable } from '../../platform/drawing/diagram-image.ts';
import type { PaintTheme } from '../../../picture/files/grounds.ts';
import { createLatestOnlyRunner, type NewestOnly } from './newest-only.ts';

/** Everything that determines a picture. */
export interface PictureSource {
  /** The view's title. */
  readonly title: string;
  readonly text: string;
  readonly theme: PaintTheme;
}

/** A picture that the browser has decoded and can show at once. */
export interface DecodedPicture {
  readonly source: PictureSource;
  readonly url: string;
  readonly size: Size;
}

export interface PictureState {
  /** The latest successful picture. It can belong to an earlier text of the same view. */
  readonly picture: DecodedPicture | null;
  /** Why the current text could not be drawn. */
  readonly error: Message | null;
}

/** Shortest and longest pause after an edit before a picture is drawn, in milliseconds. */
const pauses = { least: 60, most: 2500 } as const;

type Drawing =
  | { readonly ok: true; readonly picture: DecodedPicture }
  | { readonly ok: false; readonly error: Message };

async function renderPicture(source: PictureSource): Promise<Drawing> {
  const drawn = await drawDiagramImage(source.text, source.theme);
  return drawn.ok ? { ok: true, picture: { source, ...drawn.image } } : drawn;
}

/** Draws the latest source after a short pause. Null draws nothing. */
export function useRenderedMermaid(source: PictureSource | null): PictureState {
  const [picture, setPicture] = useState<DecodedPicture | null>(null);
  const [failure, setFailure] = useState<{ source: PictureSource; error: Message } | null>(null);
  const work = useRef<NewestOnly<PictureSource> | null>(null);
  // How long the last drawing took. Mermaid blocks the page while it draws, so slow pictures wait
  // for a longer pause in typing.
  const took = useRef(0);
  const lastTitle = useRef<string>(undefined);

  useEffect(() => {
    const renderAndTime = async (wanted: PictureSource): Promise<Drawing> => {
      const started = performance.now();
      const drawing = await renderPicture(wanted);
      took.current = performance.now() - started;
      return drawing;
    };
    const created = createLatestOnlyRunner(renderAndTime, {
      onResult: (drawn, wanted) => {
        if (drawn.ok) setPicture(drawn.picture);
        setFailure(drawn.ok ? null : { source: wanted, error: drawn.error });
      },
      onError: (thrown, wanted) => {
        const detail = thrown instanceof Error ? thrown.message : String(thrown);
        setFailure({ source: wanted, error: message(undrawable, { detail }) });
      },
    });
    work.current = created;
    return () => created.cancel();
  }, []);
  const title = source?.title;
  const text = source?.text;
  const theme = source?.theme;
  useEffect(() => {
    if (title === undefined || text === undefined || theme === undefined) return undefined;
    // Resets the delay when the view changes, because it is needed only while the user types.
    if (title !== lastTitle.current) took.current = 0;
    lastTitle.current = title;
    const pause = Math.min(pauses.most, Math.max(pauses.least, 2 * took.current));
    const timer = setTimeout(() => work.current?.ask({ title, text, theme }), pause);
    return () => clearTimeout(timer);
  }, [title, text, theme]);
  useEffect(() => {
    if (picture === null) return undefined;
    return () => URL.revokeObjectURL(picture.url);
  }, [picture]);

  const isOfText = failure !== null && failure.source.text === text;
  return {
    picture: picture?.source.title === title ? picture : null,
    error: isOfText ? failure.error : null,
  };
}
