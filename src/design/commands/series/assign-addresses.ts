import type { TopologyIndex } from '../../graph/topology-index.ts';
import { addressAfter, ipToBigInt } from '../../model/network/address-range.ts';
import { nthAddress, type Cidr } from '../../model/network/ip.ts';
import { groupBy } from '../../model/utils/group-by.ts';
import { firstProposed, nextAddress, nextAddressOrFirst } from '../parts/free-addresses.ts';
import { layerRank } from './row-order.ts';

interface Assignment {
  /** The first address. The others follow without gaps. */
  readonly from?: string | undefined;
  /** The ids that have a real address in the network, with that address. They get no new one. */
  readonly real?: ReadonlyMap<string, string>;
  readonly layerOf?: (id: string) => number;
}

/**
 * Assigns a free address of the network to each id, or returns undefined if there are too few. An
 * address follows the real one above it in its layer, or else the layer's last real one. The other
 * layers leave the first addresses to routers and begin at the next ten (.11, .21), so that they can
 * grow. A network that is too small for that is filled without gaps.
 */
export function assignAddresses(
  index: TopologyIndex,
  ids: readonly string[],
  { text, family }: Cidr,
  taken: ReadonlySet<string>,
  { from, real = new Map(), layerOf = (id) => layerRank(index, id) }: Assignment = {},
): ReadonlyMap<string, string> | undefined {
  const { topology } = index;
  const layers = [...groupBy(ids, layerOf).values()].map((members) => ({
    members,
    lead: members.flatMap((id) => real.get(id) ?? []).at(-1),
  }));
  // Layers with a real address come first, the highest before the others, so that none takes the
  // addresses that follow another's.
  const led = layers
    .flatMap(({ members, lead }) => (lead === undefined ? [] : { members, lead }))
    .toSorted((a, b) => Number(ipToBigInt(b.lead) - ipToBigInt(a.lead)));
  const assignFrom = (start: string | undefined, inTens: boolean) => {
    const found = new Map<string, string>();
    const used = new Set(taken);
    /** Numbers a layer as far as there is room, and returns the address after its last one. */
    const number = (members: readonly string[], first: string | undefined, wraps: boolean) => {
      let at = first;
      for (const id of members) {
        const address =
          real.get(id) ??
          found.get(id) ??
          (wraps
            ? nextAddressOrFirst(topology, text, at, used)
            : nextAddress(topology, text, at, (each) => used.has(each)));
        if (address === undefined) return undefined;
        if (!real.has(id)) found.set(id, address);
        used.add(address);
        at = addressAfter(address);
      }
      return at;
    };
    for (const { members, lead } of led) number(members, lead, false);
    layers.reduce(
      (at, { members }, n) => number(members, inTens && n > 0 ? nextTen(at) : at, real.size > 0),
      start,
    );
    return found.size + real.size === ids.length ? found : undefined;
  };
  if (from !== undefined) return assignFrom(from, false);
  const usual = nthAddress(text, firstProposed);
  return (
    assignFrom(usual, family === 'IPv4') ??
    assignFrom(usual, false) ??
    assignFrom(nthAddress(text, 2), false)
  );
}

/** The first IPv4 address from `address` on that ends in 1, such as .21. */
function nextTen(address: string | undefined): string | undefined {
  let at = address;
  while (at !== undefined && !at.endsWith('1')) at = addressAfter(at);
  return at;
}
