import type { TopologyIndex } from '../graph/topology-index.ts';
import { memoizeWeak } from '../model/memoize.ts';
import { hostWidth } from './metrics.ts';
import { shortHostName } from './short-names.ts';
import { widthOf } from './text-size.ts';

/** Icon and margins of a card. */
const besideName = 46;
/** A VIP above two such cards has room to say who holds it. */
const leastWidth = 136;
/** Enough for the role of a component, which has its own icon and frame. */
const leastWithRows = 168;

/** The page uses the font of the system, which can be wider than the one that is measured. */
const fontAllowance = 1.1;

/** Widths grow in steps, so that most new names change nothing. */
const step = 8;

/** The width of the longest name on a card, in pixels. */
export const widestHostName = memoizeWeak((index: TopologyIndex) =>
  index.topology.hosts.reduce(
    (most, { name }) =>
      Math.max(most, widthOf(shortHostName(index, name), { size: 14, bold: true })),
    0,
  ),
);

/**
 * The width of all cards of a design: the longest name and its icon fit. A very long name takes two
 * lines.
 */
export const cardWidthOf = memoizeWeak((index: TopologyIndex) => {
  const hasRows = index.topology.hosts.some(
    ({ id }) => (index.componentsOnHost.get(id)?.length ?? 0) > 1,
  );
  const width = Math.max(
    hasRows ? leastWithRows : leastWidth,
    widestHostName(index) * fontAllowance + besideName,
  );
  return Math.min(hostWidth, Math.ceil(width / step) * step);
});
