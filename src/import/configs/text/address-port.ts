import { canonicalIp } from '../../../design/model/network/ip.ts';
import type { AddressPort, HostReference } from '../facts.ts';
import { hasPlaceholder, isAddressPlaceholder } from './placeholder.ts';

/** Reads `10.0.0.1:6443`, `[::1]:6443`, `:::6443`, `*:6443`, `:6443`, `name:6443` and `name`. */
export function readAddressPort(text: string): AddressPort {
  const plain = text.replace(/^(?:ipv4|ipv6|ipv6only|udp|tcp)@/, '').replace(/^https?:\/\//, '');
  if (canonicalIp(plain)?.includes(':') === true && !/^::+\d+$/.test(plain)) {
    return { host: plain, port: undefined };
  }
  // The port can be a placeholder such as `<port>`.
  const [, host = plain, port] = /^(.*):(?:(\d+);?|<[^<>]*>)$/.exec(plain) ?? [];
  const address = host.replace(/^\[(.*)\]$/, '$1');
  const everywhere = ['', '*', '0.0.0.0', '::', ':'].includes(address);
  return { host: everywhere ? '' : address, port: port === undefined ? undefined : Number(port) };
}

export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || host.startsWith('127.');
}

/**
 * Builds a `HostReference` from an address or name, and further names. Placeholders are dropped, so
 * that five servers at `<IP>` do not merge into one host.
 */
export function toHostReference(host: string, ...names: readonly string[]): HostReference {
  const address = canonicalIp(host);
  const known = address === undefined && !isAddressPlaceholder(host) ? [...names, host] : names;
  return {
    names: [
      ...new Set(
        known.filter((name) => name !== '' && !canonicalIp(name) && !hasPlaceholder(name)),
      ),
    ],
    addresses: address === undefined ? [] : [address],
  };
}

/** A host name in lower case, without its domain. */
export const shortName = (name: string): string => name.toLowerCase().split('.')[0] ?? '';
