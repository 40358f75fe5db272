import type { Size } from '../../../design/layout/rect.ts';

/** `fit` shows the whole picture, enlarged only slightly. */
export type Zoom = 'fit' | number;

export const zoomLimits = { min: 0.1, max: 4 } as const;
const largestFit = 1.25;
const step = 1.25;

/** Free space around a fitted picture, in pixels. */
export const pictureMargin = 16;

export function clampZoom(scale: number): number {
  return Math.max(zoomLimits.min, Math.min(zoomLimits.max, scale));
}

/** The scale at which a picture is shown. */
export function scaleOf(zoom: Zoom, picture: Size, frame: Size): number {
  if (zoom !== 'fit') return zoom;
  const room = (length: number): number => Math.max(1, length - 2 * pictureMargin);
  return Math.max(
    // Below this scale, not even the outline is recognisable. Scroll instead.
    0.02,
    Math.min(room(frame.width) / picture.width, room(frame.height) / picture.height, largestFit),
  );
}

/** Zooms in (`1`) or out (`-1`) by the given number of steps. */
export function zoomBy(scale: number, steps: number): number {
  return clampZoom(scale * step ** steps);
}

/**
 * Scroll position that keeps the point under `at` in place when the scale changes. Along one axis.
 * @param scroll current scroll position
 * @param at position of the point in the frame
 */
export function scrollForZoom(scroll: number, at: number, before: number, after: number): number {
  return ((scroll + at - pictureMargin) / before) * after + pictureMargin - at;
}
