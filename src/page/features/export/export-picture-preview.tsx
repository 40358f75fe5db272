import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { svgMarkup } from '../../../format/svg-element.ts';
import { preparePictureExport } from '../../../picture/files/drawn/prepare-picture-export.ts';
import { browserPainter } from '../../platform/drawing/browser-painter.ts';
import { useSession, useTopologyIndex } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { texts } from './texts.ts';
import type { PictureChoices } from '../../platform/react/drawn-options.ts';

/** A preview of the exported picture. */
export function ExportPicturePreview({ options }: { readonly options: PictureChoices }): ReactNode {
  const t = useTexts(texts);
  const url = useImageUrl(usePictureSvg(options));
  return url !== null && <img src={url} alt={t('picture.preview')} />;
}

function usePictureSvg(options: PictureChoices): string {
  const index = useTopologyIndex();
  const known = useSession((state) => state.assessment?.statement);
  return useMemo(() => {
    // Reuses the verdict from the worker (`known`) instead of computing it. The picture is drawn
    // again when it arrives.
    const job = preparePictureExport(
      index,
      { ...options, carry: false },
      browserPainter,
      known ?? null,
    );
    return svgMarkup(job.draw(options.theme));
  }, [index, options, known]);
}

/**
 * An object URL for showing `svg` in an `<img>`, where it can neither run scripts nor style the
 * page. Keeps the previous URL until the next image is decoded.
 */
function useImageUrl(svg: string): string | null {
  const [shown, setShown] = useState<string | null>(null);
  useEffect(() => {
    let isWanted = true;
    const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
    const image = new Image();
    image.src = url;
    const show = (): void => {
      if (isWanted) setShown(url);
      else URL.revokeObjectURL(url);
    };
    // If the browser cannot decode the image in advance, it still shows it.
    void image.decode().then(show, show);
    return () => {
      isWanted = false;
    };
  }, [svg]);
  useEffect(() => (shown === null ? undefined : () => URL.revokeObjectURL(shown)), [shown]);
  return shown;
}
