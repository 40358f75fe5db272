import { hostnameSlug } from './slug.ts';
import { commentBlock, joinFileLines, requireMatch, UnprintableError } from './text.ts';

export interface HostsEntry {
  /** IPv4 or IPv6 without prefix length. The caller has parsed it. */
  readonly address: string;
  /**
   * The names for the address, at least one. `hostnameSlug` turns each into a host name, and
   * duplicates are dropped.
   */
  readonly names: readonly string[];
  readonly comment?: string;
}

const ADDRESS = /^[0-9A-Fa-f.:]+$/;

/**
 * Prints lines for `/etc/hosts`, comments above their entry, ended by LF.
 * @throws UnprintableError for an address with an invalid character, or an entry without a usable
 *   name
 */
export function printHostsFile(heading: readonly string[], entries: readonly HostsEntry[]): string {
  const lines = commentBlock(heading, '#');
  for (const { address, names, comment } of entries) {
    if (comment !== undefined) lines.push(...commentBlock([comment], '#'));
    const hosts = new Set(
      names.map((name) => hostnameSlug(name, '')).filter((name) => name !== ''),
    );
    if (hosts.size === 0) throw new UnprintableError('hosts', names.join(' '), 'no host name');
    lines.push([requireMatch('hosts', address, ADDRESS, 'IP address'), ...hosts].join(' '));
  }
  return joinFileLines(lines);
}
