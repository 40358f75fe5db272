import ipaddr from 'ipaddr.js';
import { canonicalIp, ipFamily, parseCidr } from './ip.ts';

/** A range of addresses of one family, including both ends. */
export interface AddressRange {
  readonly first: string;
  readonly last: string;
}

/** Parses a network or `first-last`. Returns undefined for anything else. */
export function parseAddressRange(text: string): AddressRange | undefined {
  const network = parseCidr(text.trim());
  if (network !== undefined) {
    const first = network.text.slice(0, network.text.indexOf('/'));
    const bits = (network.family === 'IPv4' ? 32 : 128) - network.prefixLength;
    return { first, last: bigIntToIp(ipToBigInt(first) + 2n ** BigInt(bits) - 1n, first) };
  }
  const [from = '', to = '', ...more] = text.split('-').map((end) => end.trim());
  const [first, last] = [canonicalIp(from), canonicalIp(to)];
  if (first === undefined || last === undefined || more.length > 0) return undefined;
  if (ipFamily(first) !== ipFamily(last) || ipToBigInt(first) > ipToBigInt(last)) return undefined;
  return { first, last };
}

/** Whether the range contains the address. False if either is invalid. */
export function rangeContains(text: string, address: string): boolean {
  const range = parseAddressRange(text);
  const ip = canonicalIp(address);
  if (range === undefined || ip === undefined || ipFamily(ip) !== ipFamily(range.first)) {
    return false;
  }
  return ipToBigInt(range.first) <= ipToBigInt(ip) && ipToBigInt(ip) <= ipToBigInt(range.last);
}

/** A valid address as a number, to compare it with others. */
export function ipToBigInt(address: string): bigint {
  return ipaddr
    .parse(address)
    .toByteArray()
    .reduce((sum, byte) => sum * 256n + BigInt(byte), 0n);
}

/** Converts a number to an address of the same family as `like`. */
function bigIntToIp(number: bigint, like: string): string {
  const length = ipFamily(like) === 'IPv4' ? 4 : 16;
  const bytes = Array.from({ length }, (_, at) =>
    Number((number >> BigInt(8 * (length - 1 - at))) & 255n),
  );
  return ipaddr.fromByteArray(bytes).toString();
}

/** The next address of the same family. Undefined if the address is invalid or the last one. */
export function addressAfter(address: string): string | undefined {
  const ip = canonicalIp(address);
  if (ip === undefined) return undefined;
  const next = ipToBigInt(ip) + 1n;
  return next < 2n ** (ipFamily(ip) === 'IPv4' ? 32n : 128n) ? bigIntToIp(next, ip) : undefined;
}
