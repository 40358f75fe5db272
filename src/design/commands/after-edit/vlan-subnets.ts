import { subnetOf } from '../../graph/virtual-ips.ts';
import { hasNoRealAddress } from '../../model/provenance/placeholders.ts';
import type { Host, Topology } from '../../model/topology.ts';

/** The subnets in which the user's hosts have each VLAN. */
export class VlanSubnets {
  readonly #topology: Topology;
  /** The hosts by VLAN and subnet. */
  readonly #hosts = new Map<number, Map<string, Set<Host>>>();

  constructor(topology: Topology) {
    this.#topology = topology;
    for (const host of topology.hosts) this.#groupOf(host)?.add(host);
  }

  /** One host for each subnet of `vlan`, by the CIDR of that subnet. */
  samplesOf(vlan: number): ReadonlyMap<string, Host> {
    const groups = [...(this.#hosts.get(vlan) ?? [])];
    return new Map(groups.flatMap(([cidr, [host]]) => (host ? [[cidr, host]] : [])));
  }

  replace(before: Host, after: Host): void {
    this.#groupOf(before)?.delete(before);
    this.#groupOf(after)?.add(after);
  }

  #groupOf(host: Host): Set<Host> | undefined {
    if (host.vlan === undefined || hasNoRealAddress(host)) return undefined;
    const subnet = subnetOf({ topology: this.#topology }, host.addresses[0] ?? '');
    if (subnet === undefined) return undefined;
    const subnets = this.#hosts.get(host.vlan) ?? new Map<string, Set<Host>>();
    const group = subnets.get(subnet.cidr) ?? new Set<Host>();
    this.#hosts.set(host.vlan, subnets.set(subnet.cidr, group));
    return group;
  }
}
