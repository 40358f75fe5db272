import { useMemo, type ReactNode } from 'react';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { drawThumbnail } from '../../../picture/drawn/draw-thumbnail.ts';
import { svgNode } from './svg-node.ts';
import { useTheme } from './theme.ts';

export interface DesignPictureProps {
  readonly topology: Topology;
  /** Accessible name. Without one, the picture is decorative. */
  readonly label?: string;
  readonly className?: string | undefined;
  /** Ids of elements to emphasise. All others are pale. */
  readonly marked?: ReadonlySet<string> | undefined;
}

/** A small picture of a design without text. */
export function DesignPicture(props: DesignPictureProps): ReactNode {
  const { topology, label, className, marked } = props;
  const theme = useTheme();
  const picture = useMemo(
    () => drawThumbnail(indexTopology(topology), { theme, marked }),
    [topology, theme, marked],
  );
  return (
    <svg
      className={className}
      viewBox={String(picture.attributes['viewBox'])}
      {...(label === undefined ? { 'aria-hidden': true } : { role: 'img', 'aria-label': label })}
    >
      {picture.children.map(svgNode)}
    </svg>
  );
}
