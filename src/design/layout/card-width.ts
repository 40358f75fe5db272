import { domainChain, type TopologyIndex } from '../graph/topology-index.ts';
import type { FailureDomain, Host } from '../model/topology.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';
import { layoutGridOf } from './grid.ts';
import { hostWidth } from './metrics.ts';
import { maxHostNameWidth } from './short-names.ts';
import { widthOf } from './text-size.ts';
import { servicesOf } from '../services/services.ts';
import { serviceNameWidth } from './service-shapes.ts';

/** Width of a card's icon and margins, in pixels. */
const besideName = 46;
/** Minimum card width. A VIP that spans two cards then has room for the name of its holder. */
const leastWidth = 136;
/** Minimum card width if a host has several components, each shown with its own icon and frame. */
const leastWithRows = 168;

/**
 * Safety factor for text widths, because the page's system font can be wider than the measured one.
 */
const fontAllowance = 1.1;

/**
 * Card widths are rounded up to a multiple of this, so that most renames do not change the layout.
 */
const step = 8;

/** The names of the locations between `host` and the `frame` around its card, the outermost first. */
export function unframedLocationNames(index: TopologyIndex, host: Host, frame = ''): string[] {
  const chain = domainChain(index, host.failureDomain);
  const end = chain.findIndex(({ id }) => id === frame);
  return chain
    .slice(0, end < 0 ? undefined : end)
    .map(({ name }) => name)
    .toReversed();
}

/** How a card lists several `unframedLocationNames`: `rack-1 › esx-1`. */
export const nestedLocationsLabel = (names: readonly string[]): string => names.join(' › ');

/** The width of the longest `nestedLocationsLabel` on a card, in pixels. */
function maxLocationsLabelWidth(index: TopologyIndex): number {
  // Spares most designs the grid, because the canvas asks for the width after every edit.
  const isNested = ({ parent = '' }: FailureDomain): boolean =>
    (index.domains.get(parent)?.kind ?? 'region') !== 'region';
  if (!index.topology.failureDomains.some(isNested)) return 0;
  let most = 0;
  for (const { cards } of layoutGridOf(index).rows) {
    for (const { hosts, frame } of cards) {
      const names = hosts.length === 1 ? unframedLocationNames(index, hosts[0]!, frame) : [];
      if (names.length > 1)
        most = Math.max(most, widthOf(nestedLocationsLabel(names), { size: 12 }));
    }
  }
  return most;
}

/**
 * The width of all cards of a design: the longest name or path of locations fits beside the icon. A
 * very long name takes two lines.
 */
export const cardWidthOf = memoizeWeak((index: TopologyIndex) => {
  const hasRows = index.topology.hosts.some(
    ({ id }) => (index.componentsOnHost.get(id)?.length ?? 0) > 1,
  );
  const services = servicesOf(index).flatMap((each) =>
    each.hosts.length > 0 ? serviceNameWidth(each, 13) : [],
  );
  const width = Math.max(
    hasRows ? leastWithRows : leastWidth,
    Math.max(maxHostNameWidth(index), maxLocationsLabelWidth(index), ...services) * fontAllowance +
      besideName,
  );
  return Math.min(hostWidth, Math.ceil(width / step) * step);
});
