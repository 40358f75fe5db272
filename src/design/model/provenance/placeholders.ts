/**
 * A placeholder is a name, address, interface or subnet that Quorate made up. Its element lists it in
 * `placeholders`, so the mark moves and is deleted with the element, and ends if a text editor changes
 * the value. For facts that an import did not show, see `unknown-facts.ts`.
 */
import { devicesIn, devicesOf } from '../load-balancing/devices.ts';
import { hasDevices } from '../schema/endpoint-traits.ts';
import type { Endpoint, Topology } from '../topology.ts';
import type { Fields } from '../utils/is-record.ts';
import { memoizeWeak } from '../utils/memoize.ts';

/** A host, location, endpoint, appliance or host subnet. */
export type PlaceholderOwner = { readonly placeholders?: readonly string[] | undefined } | Endpoint;

/** A DNS name in this domain is always a placeholder, even if the user typed it. */
export const exampleDomain = 'example.internal';

/** The network interface of a host, until the user enters one. */
export const placeholderInterface = 'eth0';

/** Whether a name, or the host in a URL, is in {@link exampleDomain}. */
export const isExampleName = (text: string): boolean =>
  /(?:^|[./@])example\.internal(?:$|[:/])/i.test(text.trim());

const textsIn = (fields: object, keys: readonly string[]): string[] =>
  keys
    .flatMap((key) => (fields as Fields)[key])
    .filter((each): each is string => typeof each === 'string' && each.trim() !== '');

/** The values of an element or a patch that describe the user's site, so that Quorate can only guess them. */
export const siteValuesIn = (fields: object): string[] =>
  textsIn(fields, ['name', 'addresses', 'address', 'interface', 'cidr']);

/** Whether `owner` has `value` in its list. Unlike {@link isPlaceholder}, it ignores {@link exampleDomain}. */
export const listsPlaceholder = (owner: PlaceholderOwner | undefined, value: string): boolean =>
  (owner?.placeholders as string[] | undefined)?.includes(value) === true;

/** Whether `value`, an address or the interface of `owner`, is a placeholder. */
export const isPlaceholder = (owner: PlaceholderOwner | undefined, value: string): boolean =>
  listsPlaceholder(owner, value) || isExampleName(value);

export const hasPlaceholderName = (owner: PlaceholderOwner & { name: string }): boolean =>
  listsPlaceholder(owner, owner.name);

export const isPlaceholderSubnet = (subnet: PlaceholderOwner & { cidr: string }): boolean =>
  listsPlaceholder(subnet, subnet.cidr);

/** The addresses of a host or an endpoint that the user has typed or kept. */
export const confirmedAddressesOf = (owner: PlaceholderOwner = {}): string[] =>
  textsIn(owner, ['addresses', 'address']).filter((each) => !isPlaceholder(owner, each));

/** Whether a host or an endpoint has only placeholder addresses or none. It is then not tied to a subnet. */
export const hasNoRealAddress = (owner?: PlaceholderOwner): boolean =>
  confirmedAddressesOf(owner).length === 0;

/** The elements that can have placeholders, by their id. That of a subnet is its CIDR. */
export const placeholderOwnersIn = (topology: Topology): Map<string, PlaceholderOwner> =>
  new Map<string, PlaceholderOwner>([
    ...[...topology.failureDomains, ...topology.hosts, ...topology.endpoints].map(
      (each) => [each.id, each] as const,
    ),
    ...devicesIn(topology),
    ...topology.network.hostSubnets.map((each) => [each.cidr, each] as const),
  ]);

/** The listed values that `owner` still has. */
export const placeholdersOf = (owner: PlaceholderOwner): string[] =>
  owner.placeholders ? siteValuesIn(owner).filter((each) => listsPlaceholder(owner, each)) : [];

/** All listed placeholders, to find them in a printed text. Use {@link isPlaceholder} for a field. */
export const placeholdersIn = memoizeWeak(
  (topology: Topology): ReadonlySet<string> =>
    new Set([...placeholderOwnersIn(topology).values()].flatMap(placeholdersOf)),
);

/** Lists the values of `owner` that `matches`, and no others. Returns `owner` itself if nothing changes. */
export function withPlaceholders<T extends PlaceholderOwner>(
  owner: T,
  matches: (value: string) => boolean,
): T {
  const { placeholders: old = [], ...plain } = owner;
  const placeholders = siteValuesIn(owner).filter(matches);
  if (String(old) === String(placeholders)) return owner;
  return (placeholders[0] ? { ...plain, placeholders } : plain) as T;
}

/** `after` as Quorate has derived it from `before`: each new value is a placeholder. */
export const withNewPlaceholders = <T extends PlaceholderOwner>(before: T, after: T): T =>
  withPlaceholders(
    after,
    (value) => listsPlaceholder(before, value) || !siteValuesIn(before).includes(value),
  );

/** `owner` after the user has typed or kept `values`. */
export const withConfirmed = <T extends PlaceholderOwner>(owner: T, values: readonly string[]): T =>
  withPlaceholders(owner, (value) => listsPlaceholder(owner, value) && !values.includes(value));

/** Changes each location, host, endpoint and appliance. */
export function mapPlaceholderOwners(
  topology: Topology,
  change: <T extends PlaceholderOwner>(owner: T, id: string) => T,
): Topology {
  return {
    ...topology,
    failureDomains: topology.failureDomains.map((each) => change(each, each.id)),
    hosts: topology.hosts.map((each) => change(each, each.id)),
    endpoints: topology.endpoints.map((each) =>
      change(
        hasDevices(each)
          ? { ...each, devices: each.devices.map((it, at) => change(it, devicesOf(each)[at]!.id)) }
          : each,
        each.id,
      ),
    ),
  };
}
