import { useMemo, type ReactNode } from 'react';
import { svgMarkup, type SvgElement } from '../../../format/svg-element.ts';

export interface PictureImageProps {
  readonly picture: SvgElement;
  readonly alt: string;
  readonly className?: string | undefined;
}

/**
 * Shows an SVG in an `<img>`, where it cannot run scripts, whatever the user's names in it contain.
 */
export function PictureImage({ picture, alt, className }: PictureImageProps): ReactNode {
  const address = useMemo(
    () => `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svgMarkup(picture))}`,
    [picture],
  );
  // WebKit counts printed pages before it has loaded the picture, so it must know the size.
  const { width, height } = picture.attributes;
  return <img className={className} src={address} alt={alt} width={width} height={height} />;
}
