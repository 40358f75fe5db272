import type { LucideProps } from 'lucide-react';
import { createElement, type FunctionComponent } from 'react';

export type DrawnIcon = FunctionComponent<Omit<LucideProps, 'ref'>>;

/**
 * Draws an icon of 24 by 24 units as one SVG path. It avoids the `viewBox` of Lucide's icons,
 * because a `viewBox` makes the browser recompute the page's layers in each frame. The build
 * replaces Lucide's icons with these, see tools/build/vite-icons.ts.
 */
export function drawnIcon(strokes: string): DrawnIcon {
  return ({ size = 24, className, strokeWidth = 2, ...others }) =>
    createElement(
      'svg',
      {
        width: size,
        height: size,
        fill: 'none',
        stroke: 'currentColor',
        strokeWidth,
        strokeLinecap: 'round',
        strokeLinejoin: 'round',
        'aria-hidden': others['aria-label'] === undefined,
        ...others,
        className: ['lucide', className].filter(Boolean).join(' '),
      },
      createElement('path', { d: strokes, transform: `scale(${Number(size) / 24})` }),
    );
}
