import { kindFamilyOf } from '../../../platform/react/kind-icon.tsx';
import type { CanvasLink } from '../scene/links.ts';
import type { CanvasNode } from '../scene/nodes.ts';

/** How a shape is painted. Colours are theme tokens, lengths are canvas units. */
export interface PaintStyle {
  readonly fill: string;
  /** Opacity of the fill, from 0 to 1. */
  readonly cover: number;
  readonly edge: string;
  readonly width: number;
  readonly dash?: readonly number[];
  readonly ink: string;
}

type Dash = readonly number[];
const dashed: Dash = [14, 10];
const dotted: Dash = [4, 8];

/** The same colours as in the style sheet of the shapes. */
export function lookOfShape(node: CanvasNode): PaintStyle {
  const look = known.get(node.data) ?? lookOf(node);
  known.set(node.data, look);
  return look;
}

/** Each zoom and each new layout paints all shapes again. */
const known = new WeakMap<CanvasNode['data'], PaintStyle>();

function lookOf({ data, type }: CanvasNode): PaintStyle {
  const plain = plainLook(type, data);
  const { played } = data;
  const cut = played?.cutFrom === undefined ? undefined : { edge: '--color-error', dash: dashed };
  switch (played?.fate) {
    case 'failed':
      return { ...plain, ...solid('--color-error-soft', '--color-error'), width: 4 };
    case 'dead':
      return {
        ...plain,
        ...solid('--color-sunken', '--color-border-strong', '--color-text-subtle'),
        dash: dotted,
      };
    case 'unusable':
      return {
        ...plain,
        ...solid('--color-warning-soft', '--color-warning-solid', '--color-warning'),
        width: 4,
        dash: dashed,
      };
    case 'impaired':
      return { ...plain, edge: '--color-warning-solid', width: 4, dash: dashed, ...cut };
    default:
      return { ...plain, ...cut };
  }
}

function solid(
  fill: string,
  edge: string,
  ink = edge,
): Pick<PaintStyle, 'fill' | 'cover' | 'edge' | 'ink'> {
  return { fill, cover: 1, edge, ink };
}

function plainLook(type: CanvasNode['type'], data: CanvasNode['data']): PaintStyle {
  if (type === 'domain') {
    const look = { ...solid('--picture-zone', '--kind-place-border', '--color-text'), width: 1 };
    if (data.kind === 'region') return { ...look, cover: 0 };
    if (data.kind === 'power') {
      return { ...look, edge: '--color-warning-border', width: 2, dash: dotted };
    }
    return look;
  }
  // The label of a row in the margin.
  if (type === 'cluster') {
    return { ...solid('--color-canvas', '--color-canvas', '--color-text'), cover: 0, width: 0 };
  }
  const kind = type === 'host' ? data.only : data.kind;
  if (kind === undefined) {
    return { ...solid('--color-raised', '--kind-host-border', '--color-text'), width: 1 };
  }
  const family = kindFamilyOf(kind as 'worker');
  if (family === 'etcd') {
    return { ...solid('--color-etcd', '--color-etcd-border', '--color-on-etcd'), width: 1 };
  }
  const token = `--kind-${family}`;
  return { ...solid(`${token}-soft`, `${token}-border`, token), width: 1 };
}

/** Frame around a selected or changed shape. Undefined for most shapes. */
export function frameOfShape({
  data,
  selected,
}: CanvasNode): Pick<PaintStyle, 'edge' | 'dash'> | undefined {
  if (data.mark === 'removed' || data.mark === 'former')
    return { edge: '--color-accent', dash: dashed };
  return selected === true || data.mark !== undefined ? { edge: '--color-accent' } : undefined;
}

export function lookOfLink({ data, selected }: CanvasLink): Pick<
  PaintStyle,
  'edge' | 'width' | 'dash'
> & {
  readonly opacity: number;
} {
  const { kind, standby, mark, played, active = false, dense = false } = data ?? {};
  const out = selected === true || active;
  const edge =
    played === 'failed' || played === 'cut'
      ? '--color-error'
      : played === 'open' || mark !== undefined || out
        ? '--color-accent'
        : kind === 'stores-in' || kind === 'member'
          ? '--picture-etcd-line'
          : '--picture-line';
  const broken = played === 'failed' || played === 'cut' || mark === 'removed';
  const dash =
    played === 'carries' ? undefined : broken ? [3, 5] : standby === true ? [8, 6] : undefined;
  const opacity = played === 'dead' ? 0.3 : dense && !out && mark === undefined ? 0.55 : 1;
  return { edge, width: 3, opacity, ...(dash !== undefined && { dash }) };
}
