/** A design review in the page: ordinary edits of a company's design, each checked against `TypedValues`. */
import type { Command } from '../../design/commands/command.ts';
import { tryPlan } from '../../design/commands/definition.ts';
import { planRetypedNetwork } from '../../design/commands/elements/move-network.ts';
import { planGrowLayer, planShrinkLayer } from '../../design/commands/layers/count-layer.ts';
import { planTypedName } from '../../design/commands/series/follow.ts';
import { roleOfHost } from '../../design/commands/series/next-name.ts';
import { planHostMove, planTypedAddress } from '../../design/commands/series/typed-address.ts';
import { withFollowingNames } from '../../design/graph/host-names.ts';
import { renderMessage, verbatim } from '../../design/model/message.ts';
import type { Host, Topology } from '../../design/model/topology.ts';
import type { Repair } from '../../advice/advise.ts';
import type { Chooser } from '../../advice/switches/choosers.ts';
import { withLostHosts } from '../../advice/switches/recall-lost-hosts.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { designFromPastedHosts, pasteHostList } from '../edits/pasted-rows.ts';
import { SwitchingUser } from '../edits/switching-user.ts';
import { companyCount, companyList, pickFrom } from './company-list.ts';
import { TypedValues, type ReviewFault } from './typed-values.ts';

/** What the verdict line offers. The page's tests pass it in, because this folder cannot import the page. */
export type ReadOffers = (
  design: Topology,
  past: readonly Topology[],
) => {
  readonly remedy: Repair | null;
  readonly labels: readonly string[];
  readonly deadEnd: string;
};

/** The edits of a review, the common ones several times. */
export const reviewEdits =
  'name address fill endpoint endpoint back back back etcd installer subnet vip site plus plus minus delete paste repair repair'.split(
    ' ',
  );

const choosers = { endpoint: 'front', etcd: 'placement', installer: 'installer' } as const;
const fronts = ['pair', 'kubeVip', 'pair', 'external', 'dns', 'pair', 'onMasters'];
const networkOf = (address: string): string => address.replace(/\d+$/, '');
const wordOfRole = (role: string): string =>
  ({ 'control-plane': 'master', 'load-balancer': 'lb' })[role] ?? role;

export class ReviewSession {
  readonly user: SwitchingUser;
  /** Each as `step edit: kind: detail`. */
  readonly findings: string[] = [];
  /** The edits that have changed the design, with their numbers. */
  readonly steps: (readonly [edit: string, n: number])[] = [];
  readonly #typed: TypedValues;
  readonly #readOffers: ReadOffers;
  /** The options that edits have left, to which the edit `back` returns. */
  readonly #left: (readonly [edit: string, Chooser, option: string])[] = [];
  #usedNumbers = 0;
  #said = '';
  #offerFindings: readonly ReviewFault[] = [];

  constructor(company: number, readOffers: ReadOffers) {
    this.user = new SwitchingUser(designFromPastedHosts(companyList(company)));
    this.#typed = new TypedValues(this.user.index);
    this.#readOffers = readOffers;
  }

  /** Each edit takes a number, from which it chooses its host, layer or option. */
  readonly #edits: Readonly<Record<string, (n: number) => unknown>> = {
    name: (n) => this.#typeHost(pickFrom(this.user.design.hosts, n), true),
    address: (n) => this.#typeHost(pickFrom(this.user.design.hosts, n), false),
    fill: () => {
      for (const { id, name } of this.user.design.hosts)
        if (!this.#typedHost(name)) this.#typeHost(this.user.index.hosts.get(id)!, true);
    },
    endpoint: (n) => this.#choose('front', pickFrom(fronts, n)),
    etcd: () =>
      this.#choose(
        'placement',
        this.user.option('placement') === 'stacked' ? 'external' : 'stacked',
      ),
    installer: (n) => this.#choose('installer', pickFrom(['kubeadm', 'rke2', 'kubeadm', 'k3s'], n)),
    subnet: (n) => this.#moveSubnet(n % 6 === 0),
    vip: () => this.#typeApiAddress(),
    site: (n) => this.#addSite(n % 2 === 0),
    plus: (n) => {
      const [{ index, past }, layer] = [this.user, this.#layer(n)];
      const growth = layer.length < 5 ? planGrowLayer(index, layer) : undefined;
      this.#run(growth && withLostHosts(index, past, growth).command);
    },
    minus: (n) => this.#run(planShrinkLayer(this.user.index, this.#layer(n))),
    delete: (n) => {
      const { index } = this.user;
      const host = pickFrom(index.topology.hosts, n);
      const peers = index.topology.hosts.filter(
        (it) => roleOfHost(index, it) === roleOfHost(index, host),
      );
      if (peers.length > 1) this.user.edit({ type: 'remove', ids: [host.id] });
    },
    paste: (n) => this.#paste(n),
    repair: () => {
      const { remedy } = this.#readOffers(this.user.design, this.user.past);
      if (remedy === null) return;
      const said = [remedy.label, ...remedy.moves, ...remedy.cost];
      this.#said = said.map((each) => renderMessage(each, 'en')).join('. ');
      this.#run({ type: 'batch', label: remedy.label, commands: remedy.commands });
    },
  };

  /** Makes one edit, and adds to `findings`. */
  step(name: string, n: number): void {
    const { user } = this;
    const before = user.index;
    const options = Object.values(choosers).map((each) => user.option(each));
    const back = name === 'back' ? this.#left.pop() : undefined;
    this.#said = '';
    if (back) this.#choose(back[1], back[2]);
    else this.#edits[name]?.(n);
    if (user.design === before.topology) return;
    // As the page's `dispatch` does.
    user.design = withFollowingNames(user.past.at(-1)!, user.design);
    for (const [at, [edit, chooser]] of Object.entries(choosers).entries())
      if (!back && options[at] && options[at] !== user.option(chooser))
        this.#left.push([edit, chooser, options[at]]);
    this.steps.push([name, n]);
    const edit = back?.[0] ?? name;
    const found = this.#typed.findingsAfter(before, user.index, { edit, said: this.#said });
    for (const [kind, detail] of [...found, ...this.#newOfferFindings()])
      this.findings.push(`${this.steps.length} ${edit}: ${kind}: ${detail}`);
  }

  /** The faults of the verdict line that it did not have before this edit. */
  #newOfferFindings(): ReviewFault[] {
    const [{ design, index, past }, known] = [this.user, this.#offerFindings.map(String)];
    const offers = judge(index).colour === 'green' ? undefined : this.#readOffers(design, past);
    const twice = offers?.labels.find((each, at, all) => all.indexOf(each) < at);
    this.#offerFindings = [
      ...(twice ? [['one label twice', twice] as const] : []),
      ...(offers?.deadEnd ? [['red without a way out', offers.deadEnd] as const] : []),
    ];
    return this.#offerFindings.filter((each) => !known.includes(String(each)));
  }

  #choose(chooser: Chooser, option: string): void {
    this.#said = this.user.choose(chooser, option).join('. ');
  }

  #typeHost(host: Host, withName: boolean, network?: string): void {
    const { user } = this;
    const [old, role] = [this.#typedHost(host.name), roleOfHost(user.index, host)];
    const name = withName || !old ? `nf-${wordOfRole(role)}-${this.#freshNumber()}x` : host.name;
    const address =
      (network ?? (old ? networkOf(old.address) : this.#networkAt(host))) + this.#freshNumber();
    if (name !== host.name) user.edit(planTypedName(user.index, host.id, name));
    user.edit(planTypedAddress(user.index, host.id, address));
    if (old) this.#typed.forget(old);
    this.#typed.hosts.push({ name, address, role });
  }

  #typeApiAddress(): void {
    const [endpoint] = this.user.design.endpoints;
    const isAppliance = endpoint?.kind === 'external-lb';
    if (!endpoint || !(isAppliance || endpoint.kind.endsWith('vip'))) return;
    const address = (isAppliance ? '10.50.0.' : this.#mainNetwork) + this.#freshNumber();
    this.user.edit(planTypedAddress(this.user.index, endpoint.id, address));
    this.#typed.api = isAppliance ? { ...this.#typed.api, appliance: address } : { vip: address };
  }

  /** Adds a second or third site, with a hypervisor if the others have them, and moves a master there. */
  #addSite(hasOwnSubnet: boolean): void {
    const { user } = this;
    const { length: sites } = user.design.failureDomains.filter(({ kind }) => kind === 'zone');
    const hasHypervisors = user.design.failureDomains.some(({ kind }) => kind === 'hypervisor');
    if (sites === 0 || sites > 2) return;
    const name = pickFrom(['Vejle', 'Kolding', 'Esbjerg'], sites);
    const lastId = (): string => user.design.failureDomains.at(-1)!.id;
    this.#typed.known.add(name).add(`esx-${name}`);
    user.edit({ type: 'add-failure-domain', kind: 'zone', name });
    if (hasHypervisors)
      user.edit({
        type: 'add-failure-domain',
        kind: 'hypervisor',
        name: `esx-${name}`,
        parent: lastId(),
      });
    const { host } = user.index.controlPlanes.at(-1)!;
    user.edit(planHostMove(user.index, host, lastId()));
    if (hasOwnSubnet) this.#typeHost(user.index.hosts.get(host)!, false, `172.2${sites + 1}.8.`);
  }

  /** Types another /24 over the main network, or by mistake a /25, and presses Enter. */
  #moveSubnet(isMistyped: boolean): void {
    const [from, to] = [this.#mainNetwork, `10.42.${this.#freshNumber()}.`];
    const isHigh = this.#typed.presentHosts.some(
      ({ address }) => address.startsWith(from) && Number(address.slice(from.length)) > 127,
    );
    const text = `${to}0/${isMistyped && isHigh ? 25 : 24}`;
    const { plan } = tryPlan(() => planRetypedNetwork(this.user.index, `${from}0/24`, text));
    if (plan === undefined || plan.renumbersTyped) return;
    this.user.edit(plan.command);
    this.#typed.moveNetwork(from, to);
  }

  /** A colleague's list: a new worker, new addresses for the load balancers, and at times RKE2. */
  #paste(n: number): void {
    const withRole = (role: string) => this.#typed.presentHosts.filter((it) => it.role === role);
    const name = `nf-wk${this.#freshNumber()}`;
    const worker = { name, address: this.#mainNetwork + this.#freshNumber(), role: 'worker' };
    const balancers = withRole('load-balancer');
    for (const each of balancers) each.address = networkOf(each.address) + this.#freshNumber();
    const isRke2 = n % 2 === 0 && this.user.option('placement') === 'stacked';
    const workers = n % 4 === 0 && balancers.length > 0 ? [] : [worker];
    const rows = [
      ...(isRke2
        ? withRole('control-plane').map((it) => `${it.name},rke2 server,${it.address}`)
        : []),
      ...[...balancers, ...workers].map((it) => `${it.name},${wordOfRole(it.role)},${it.address}`),
    ];
    const topology = pasteHostList(this.user.design, ['name,role,ip', ...rows].join('\n'));
    this.#run({ type: 'restore-version', label: verbatim(''), topology });
    this.#typed.hosts.push(...workers);
  }

  /** The components of the masters, or of another layer that has its own hosts. */
  #layer(n: number): string[] {
    const { controlPlanes, loadBalancers, etcdMembers, workers } = this.user.index;
    const own = [loadBalancers, etcdMembers, workers].filter(
      (layer) =>
        layer[0] && !controlPlanes.some(({ host }) => layer.some((it) => it.host === host)),
    );
    return pickFrom([controlPlanes, controlPlanes, ...own], n).map(({ id }) => id);
  }

  #run(command: Command | undefined): void {
    if (command !== undefined) this.user.edit(command);
  }

  /** A host number that the review has not used, and that the design does not show. */
  #freshNumber(): number {
    const number = 40 + (((this.#usedNumbers += 1) * 7) % 85);
    return JSON.stringify(this.user.design).includes(`.${number}"`) ? this.#freshNumber() : number;
  }

  #typedHost(name: string) {
    return this.#typed.presentHosts.find((it) => it.name === name);
  }

  /** The network of the typed hosts in the same location, or else the main one. */
  #networkAt({ failureDomain }: Host): string {
    const near = this.#typed.presentHosts.find(
      (it) => this.user.host(it.name)?.failureDomain === failureDomain,
    );
    return near ? networkOf(near.address) : this.#mainNetwork;
  }

  get #mainNetwork(): string {
    const { hosts, api } = this.#typed;
    const all = [...hosts.map(({ address }) => address), api.vip ?? '', '10.42.16.0'];
    return networkOf(all.find((it) => it.startsWith('10.42.'))!);
  }
}

/** Plays the review of `seed`, which has 10 to 25 edits. */
export function playReview(seed: number, readOffers: ReadOffers): ReviewSession {
  // The generator mulberry32.
  let state = seed * 2_654_435_761 + 12_345;
  const random = (below: number): number => {
    state = (state + 0x6d_2b_79_f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) % below;
  };
  const session = new ReviewSession(seed % companyCount, readOffers);
  const length = 10 + random(16);
  for (let tries = 0; session.steps.length < length && tries < 80; tries += 1)
    session.step(pickFrom(reviewEdits, random(reviewEdits.length)), random(420));
  return session;
}
