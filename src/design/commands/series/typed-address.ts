/** The edits in Hosts that addresses follow. A typed address may have a prefix: `10.0.0.21/22`. */
import type { TopologyIndex } from '../../graph/topology-index.ts';
import type { Localized } from '../../model/message.ts';
import { parseCidr, type Cidr } from '../../model/network/ip.ts';
import { hasHolders } from '../../model/schema/endpoint-traits.ts';
import type { Command } from '../command.ts';
import { refuseCommand } from '../definition.ts';
import { commandDefinitionOf } from '../registry.ts';
import { addressesInCell } from './cell-addresses.ts';
import { followingAddresses } from './follow-addresses.ts';
import { withFollowers } from './follow.ts';
import {
  planForeignPlaceholderRemoval,
  planTypedPrefixes,
  suggestedAddressRows,
} from './typed-network.ts';
import { asciiAddress } from '../../model/network/ascii-address.ts';

const unusedPrefix: Localized = {
  en: 'This endpoint’s address does not take a prefix length. Remove /{length}.',
};

/** The number of leading ones in a network mask such as `255.255.252.0`. */
const lengthOfMask = (mask: string): number =>
  mask
    .split('.')
    .reduce((sum, byte) => sum + Number(byte).toString(2).replaceAll('0', '').length, 0);

/** The networks of the addresses in `text` that have a prefix or a network mask. */
function prefixesIn(text: string): Cidr[] {
  return asciiAddress(text)
    .replace(/[ /]{1,3}(255(?:\.\d{1,3}){3})/g, (_, mask: string) => `/${lengthOfMask(mask)}`)
    .replace(/ ?\/ ?/g, '/')
    .split(/[\s,;、]+/)
    .flatMap((part) => {
      const network = parseCidr(part);
      // A network in place of an address, such as a /32, stays in the cell, where a rule reports it.
      return network === undefined || addressesInCell(part)[0] === part ? [] : network;
    });
}

/** Returns the edit that writes `text` as the addresses of a host, or the address of an endpoint. */
export function addressCellCommand(index: TopologyIndex, id: string, text: string): Command {
  const addresses = [...addressesInCell(text.trim())];
  if (index.hosts.has(id))
    return { type: 'update-element', collection: 'hosts', id, patch: { addresses } };
  const [prefix] = index.endpoints.get(id)?.kind === 'vip' ? prefixesIn(text) : [];
  const patch = {
    address: addresses.join(', '),
    ...(prefix && { prefixLength: prefix.prefixLength }),
  };
  return { type: 'update-element', collection: 'endpoints', id, patch };
}

/**
 * Returns the edits that state the networks of the prefixes in address cells.
 * @throws EditRefusal if a prefix would be lost
 */
export function planCellPrefixes(
  index: TopologyIndex,
  cells: readonly (readonly [id: string, text: string])[],
): readonly Command[] {
  const cidrs = cells.flatMap(([id, text]) =>
    prefixesIn(text).map((prefix) =>
      index.hosts.has(id) || hasHolders(index.endpoints.get(id))
        ? prefix.text
        : refuseCommand(unusedPrefix, { length: prefix.prefixLength }),
    ),
  );
  return planTypedPrefixes(index, cidrs);
}

/**
 * Returns the edit for a text that the user types into an address cell. Blue and empty cells follow.
 * @throws EditRefusal like {@link planCellPrefixes}
 */
export function planTypedAddress(index: TopologyIndex, id: string, text: string): Command {
  const { topology, hosts } = index;
  const write = addressCellCommand(index, id, text);
  const stated = planCellPrefixes(index, [[id, text]]);
  const place = hosts.get(id)?.failureDomain;
  const first =
    stated.length > 0 ? stated : planForeignPlaceholderRemoval(index, place, addressesInCell(text));
  const label = commandDefinitionOf(write).label(topology, write);
  const typed: Command =
    first.length === 0 ? write : { type: 'batch', label, commands: [...first, write] };
  return withFollowers(index, typed, (after) => ({
    type: 'suggest',
    addresses: [...followingAddresses(after, topology, id)],
  }));
}

/** Returns the edit that moves a host. Its suggested address follows, if it does not work there. */
export function planHostMove(index: TopologyIndex, id: string, place: string | undefined): Command {
  const move = { type: 'move-host', host: id, failureDomain: place ?? null } as const;
  return withFollowers(index, move, (after) => {
    const isStranded = suggestedAddressRows(index).has(id) && !suggestedAddressRows(after).has(id);
    const addresses = isStranded ? [...followingAddresses(after, index.topology)] : [];
    return { type: 'suggest', addresses };
  });
}
