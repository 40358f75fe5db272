import { indexTopology, type TopologyIndex } from '../graph/topology-index.ts';
import { groupBy } from '../model/utils/group-by.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';
import type { Host } from '../model/topology.ts';
import { widthOf } from './text-size.ts';

/**
 * Matches a qualified host name and captures its DNS suffix. IP addresses and names such as
 * `etcd.1` do not match.
 */
const qualified = /^[\w-]+(\.[a-z][\w.-]*)$/i;

const dnsSuffixOf = (name: string): string => qualified.exec(name)?.[1] ?? '';
const withoutSuffix = (name: string): string =>
  name.slice(0, name.length - dnsSuffixOf(name).length);

/** The DNS suffixes that several hosts share and without which their names are still unique. */
export const sharedDnsSuffixes = memoizeWeak((hosts: readonly Host[]): readonly string[] => {
  const names = hosts.map(({ name }) => name);
  if (!names.some((name) => name.includes('.'))) return [];
  const alike = groupBy(names, withoutSuffix);
  return [...groupBy(names, dnsSuffixOf)].flatMap(([ending, own]) => {
    const staysClear = own.every((name) => alike.get(withoutSuffix(name))?.length === 1);
    return own.length > 1 && staysClear ? ending || [] : [];
  });
});

/** A name as a card shows it: `cp-1` for `cp-1.eu-central-1.compute.internal`. */
export function shortHostName({ topology }: TopologyIndex, name: string): string {
  const endings = sharedDnsSuffixes(topology.hosts);
  return endings.length > 0 && endings.includes(dnsSuffixOf(name)) ? withoutSuffix(name) : name;
}

/** The width of the longest name on a card, in pixels. */
export const maxHostNameWidth = memoizeWeak((index: TopologyIndex) =>
  index.topology.hosts.reduce(
    (most, { name }) =>
      Math.max(most, widthOf(shortHostName(index, name), { size: 14, bold: true })),
    0,
  ),
);

/** Number of characters of a name that fit on a zoomed-out card. */
const longestFarName = 24;
const wordsOf = (name: string): string[] => name.split(/(?<=[-_.])/);

/**
 * The common prefix of all long host names, in whole words. It never includes the last two words,
 * such as `master-1`.
 */
const commonPrefix = memoizeWeak((index: TopologyIndex): string => {
  const long = index.topology.hosts
    .map(({ name }) => shortHostName(index, name))
    .filter(({ length }) => length > longestFarName)
    .map((name) => wordsOf(name).slice(0, -2));
  const [first = []] = long;
  const end = first.findIndex((word, at) => long.some((words) => words[at] !== word));
  return (end < 0 ? first : first.slice(0, end)).join('');
});

/** The start of a long name that a small card leaves out, so that the differing part fits. */
export function omittedNamePrefix(index: TopologyIndex, name: string): string {
  return shortHostName(index, name).length > longestFarName ? commonPrefix(index) : '';
}

export interface ShortNames {
  /** The same design with shorter names. */
  readonly index: TopologyIndex;
  /** The DNS suffixes that were removed, such as `.eu-central-1.compute.internal`. */
  readonly endings: readonly string[];
}

export function withShortNames(index: TopologyIndex): ShortNames {
  const { hosts, components } = index.topology;
  const endings = sharedDnsSuffixes(hosts);
  if (endings.length === 0) return { index, endings };
  const withShortName = <Named extends { readonly name: string }>(each: Named): Named => ({
    ...each,
    name: shortHostName(index, each.name),
  });
  const short = { hosts: hosts.map(withShortName), components: components.map(withShortName) };
  return { index: indexTopology({ ...index.topology, ...short }), endings };
}
