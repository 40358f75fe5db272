/** A user who keeps a record of the values that they have typed, pasted or kept. */
import { valuesToFill } from '../../bundle/draft/values-to-fill.ts';
import type { Command } from '../../design/commands/command.ts';
import { tryPlan } from '../../design/commands/definition.ts';
import { planConfirmValue } from '../../design/commands/document/confirm-value.ts';
import { planTypedName } from '../../design/commands/series/follow.ts';
import { planTypedAddress } from '../../design/commands/series/typed-address.ts';
import { componentsNamedAfterHost } from '../../design/commands/elements/rename.ts';
import { domainChain, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { devicesIn } from '../../design/model/load-balancing/devices.ts';
import { hasAddress } from '../../design/model/schema/endpoint-traits.ts';
import { allVipHolders } from '../../design/site/found-interface.ts';
import type { OpenValue } from '../../design/site/open-values.ts';
import { SwitchingUser } from './switching-user.ts';

export type SiteClaim = readonly [what: string, element: string, value: string];

/** The values that describe the user's site, and that reach a host or another team. */
export function claimsOf(index: TopologyIndex): SiteClaim[] {
  const { topology, componentsOnHost } = index;
  const hosts = topology.hosts.filter(({ id }) => componentsOnHost.has(id));
  const places = new Set(hosts.flatMap((host) => domainChain(index, host.failureDomain)));
  const named = [...places, ...devicesIn(topology).values(), ...hosts];
  return [
    ...named.map(({ id, name }): SiteClaim => ['name', id, name]),
    ...hosts.flatMap(({ id, addresses }) => addresses.map((it): SiteClaim => ['address', id, it])),
    ...topology.endpoints.filter(hasAddress).map((it): SiteClaim => ['address', it.id, it.address]),
    ...allVipHolders(index).map((it): SiteClaim => ['interface', it.id, it.interface]),
    ...topology.network.roundTripTimes.map((it): SiteClaim => [
      'trip',
      it.from,
      `${it.milliseconds}`,
    ]),
  ].filter(([, , value]) => value !== '');
}

export class StatingUser extends SwitchingUser {
  readonly faults = new Set<string>();
  readonly #stated = new Map<string, SiteClaim>();
  #fresh = 100;

  /** The blue cells of Hosts. */
  get open(): readonly OpenValue[] {
    return valuesToFill(this.index, 'configs');
  }

  get statedValues(): ReadonlySet<string> {
    return new Set(Array.from(this.#stated.values(), ([, , value]) => value));
  }

  hasStated(claim: SiteClaim): boolean {
    return this.#stated.has(String(claim));
  }

  record(claims: readonly SiteClaim[]): void {
    for (const claim of claims) this.#stated.set(String(claim), claim);
  }

  /** Runs an edit by which the user states what `claimsAfter` returns. It must confirm nothing else. */
  state(edit: () => void, claimsAfter: () => readonly SiteClaim[] = () => []): void {
    const { open, design } = this;
    tryPlan(edit);
    if (this.design === design) return;
    this.record(claimsAfter());
    const claims = new Set(claimsOf(this.index).map(String));
    const still = this.open;
    for (const { what, element = '', example = '' } of open) {
      const claim: SiteClaim = [what, element, example];
      // Hosts asks for a neutral name only while the design has a real address.
      const isOpen =
        still.some((each) => each.what === what && each.element === element) ||
        (what === 'name' && !still.some((each) => each.what === what));
      if (claims.has(String(claim)) && !isOpen && !this.hasStated(claim))
        this.faults.add(`confirms another ${what}: ${element} ${example}`);
    }
  }

  /** Types as in Hosts, or with `isPlain` as in the inspector and on the command line. */
  type(what: string, id: string, value: string, isPlain: boolean): void {
    const { index } = this;
    const commandOf = (): Command => {
      if (what === 'interface') return this.#patch(id, { interface: value });
      if (what === 'name') {
        const also = componentsNamedAfterHost(index, id);
        return isPlain
          ? { type: 'rename', id, name: value, also }
          : planTypedName(index, id, value);
      }
      const patch = index.hosts.has(id) ? { addresses: [value] } : { address: value };
      return isPlain ? this.#patch(id, patch) : planTypedAddress(index, id, value);
    };
    this.state(
      () => this.edit(commandOf()),
      () => [[what, id, value]],
    );
  }

  /** A value that the design has never had. An address is in the network of the first host. */
  freshValue(what: string): string {
    this.#fresh += 1;
    if (what === 'interface') return 'ens192';
    if (what === 'name') return `own-x${this.#fresh}0`;
    const [near = '10.0.0.0'] = this.design.hosts.flatMap(({ addresses }) => addresses);
    return near.replace(/\d+$/, String(this.#fresh));
  }

  /** A switch may hand a stated value to a new element, such as the VIP's address to kube-vip. */
  switchTo(...option: Parameters<SwitchingUser['choose']>): void {
    const before = new Set(claimsOf(this.index).map(String));
    this.choose(...option);
    const left = [...this.#stated.values()].filter(([, id]) => !this.index.hosts.has(id));
    this.record(
      claimsOf(this.index).filter(
        (claim) =>
          !before.has(String(claim)) &&
          left.some(([what, , value]) => what === claim[0] && value === claim[2]),
      ),
    );
  }

  /** Keeps a blue value if Hosts allows that, and otherwise types one. */
  fillIn(open: OpenValue): void {
    const { what, element: id = '', example = '' } = open;
    const confirm = planConfirmValue(this.design, open);
    if (confirm)
      this.state(
        () => this.edit(confirm),
        () => [[what, id, example]],
      );
    else if (what === 'backup') this.edit(this.#patch(id, { backupTarget: 's3://b' }));
    else if (what === 'api-name')
      this.edit({ type: 'update-settings', part: 'cluster', patch: { endpoint: 'k8s.corp.test' } });
    else if (what === 'node-label')
      this.edit((draft) =>
        draft.patch('failureDomains', id, { nodeLabel: `eu-west-1${id.at(-1)}` }),
      );
    else if (this.index.endpoints.get(id)?.kind === 'cloud-lb')
      this.faults.add('asks for the address of a cloud load balancer');
    else this.type(what, id, this.freshValue(what), true);
  }

  #patch(id: string, patch: Record<string, unknown>): Command {
    const { hosts, endpoints } = this.index;
    const collection = hosts.has(id) ? 'hosts' : endpoints.has(id) ? 'endpoints' : 'etcdClusters';
    return { type: 'update-element', collection, id, patch };
  }
}
