import { hostnameSlug, roleNameIfNonLatin } from '../../../format/slug.ts';
import { isHostName } from '../../../design/model/network/host-name.ts';
import type { KnownHost } from './known-hosts.ts';

/** Unique names for hosts. A host that no file names gets its role and a number. */
export class HostNames {
  readonly #names = new Map<KnownHost, string>();
  readonly #used = new Set<string>();

  /**
   * @param api names of the API endpoint, which may point to this host
   * @param nodeName comes before all other names, because an export writes the name as `node-name`
   */
  nameOf(machine: KnownHost, role: string, api: readonly string[], nodeName?: string): string {
    const known = this.#names.get(machine);
    if (known !== undefined) return known;
    // Skips names such as `etcd-1` unless the host is named for its etcd role, and the API's DNS
    // name unless it is the only name.
    const names = machine.names
      .filter((name) => role === 'etcd' || !/etcd/i.test(name))
      .filter(
        (name) => machine.names.length === 1 || !isFullyQualified(name) || !api.includes(name),
      );
    // A host without an address keeps its fully qualified name, which is the only way to reach it.
    const whole = machine.addresses.length === 0 ? names.find(isFullyQualified) : undefined;
    const given = nodeName ?? whole ?? names.find((name) => !isFullyQualified(name)) ?? names[0];
    // Converts the name to a valid host name, because an HAProxy server label can be any word, such
    // as `Master_1`.
    const wanted =
      given === undefined || isHostName(given)
        ? given
        : hostnameSlug(roleNameIfNonLatin(given, role), role);
    let name = wanted ?? `${role}-1`;
    for (let n = wanted === undefined ? 1 : 2; this.#used.has(name.toLowerCase()); n += 1) {
      name = `${wanted ?? role}-${n}`;
    }
    this.#used.add(name.toLowerCase());
    this.#names.set(machine, name);
    return name;
  }
}

function isFullyQualified(name: string): boolean {
  return name.includes('.');
}
