/** How far a sheet is open: a glimpse, half the page, or the whole page. */
export type SheetStop = 'peek' | 'half' | 'full';

/** Share of the available space that a sheet has at each stage. */
export const sheetShares: Readonly<Record<SheetStop, number>> = { peek: 0.28, half: 0.55, full: 1 };

/**
 * When a sheet is released, its movement is projected this many milliseconds ahead to choose the
 * stop.
 */
const glide = 150;

/**
 * The stop at which a released sheet comes to rest. Null if it closes.
 * @param share current share of the space
 * @param speed change of the share per millisecond
 */
export function snapPointAfterRelease(share: number, speed: number): SheetStop | null {
  const aim = share + speed * glide;
  const distance = (stop: SheetStop): number => Math.abs(sheetShares[stop] - aim);
  const nearest = (['peek', 'half', 'full'] as const).reduce((best, stop) =>
    distance(stop) < distance(best) ? stop : best,
  );
  return aim < sheetShares.peek / 2 ? null : nearest;
}
