/** A role that grows again first gets back the hosts that it last lost, from the undo history. */
import type { Command } from '../../design/commands/command.ts';
import { DesignDraft } from '../../design/commands/draft.ts';
import { addressRows } from '../../design/commands/series/follow-addresses.ts';
import { valuesFollowIn } from '../../design/commands/series/follow.ts';
import { roleOfHost } from '../../design/commands/series/next-name.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { devicesIn, type BalancerDevice } from '../../design/model/load-balancing/devices.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import {
  confirmedAddressesOf,
  hasNoRealAddress,
} from '../../design/model/provenance/placeholders.ts';
import { hasOwnName, namedElementsOf } from '../../design/model/provenance/suggested-names.ts';
import type { Host, Topology } from '../../design/model/topology.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import type { Departure } from './departure.ts';
import { movedWithNetwork } from './moved-addresses.ts';
import { recallHosts } from './recall-hosts.ts';
import { recallRoles, settingsOfHost } from './recall-roles.ts';

const texts = localizedTexts({ back: '{label} (restores {names})' });

/** How many undo steps are searched. The page searches them between two frames. */
const mostSteps = 30;

const isTyped = (host: Host): boolean => hasOwnName(host) || !hasNoRealAddress(host);

/**
 * The hosts that have left, the latest loss first. A host is left out if it has returned since, or
 * if another host has its name or a typed address of it.
 * @param now the design after the edit that adds hosts to `present`
 */
function* lostHosts(
  past: readonly Topology[],
  present: TopologyIndex,
  now: TopologyIndex,
): Generator<readonly [Host, Departure]> {
  const typedIn = (design: Topology) => design.hosts.filter(isTyped);
  const names = new Set<string>();
  const addNames = (hosts: readonly Host[]) =>
    hosts.forEach(({ name }) => names.add(name.toLowerCase()));
  addNames(present.topology.hosts);
  addNames(now.topology.hosts.filter((each) => !hasNoRealAddress(each)));
  const laterNames = new Set<string>();
  const addresses = new Set(addressRows(now).flatMap(({ real }) => real));
  const later = [present.topology];
  for (const design of past.slice(-mostSteps).toReversed()) {
    const next = later[0]!;
    if (design.hosts !== next.hosts) {
      const nextIds = new Set(next.hosts.map(({ id }) => id));
      const nextNames = new Set(next.hosts.map(({ name }) => name));
      // A list has replaced all hosts, so earlier ones belong to another cluster.
      if (!design.hosts.some(({ name }) => nextNames.has(name))) return;
      for (const name of nextNames) laterNames.add(name);
      const typed = typedIn(design);
      // A name that Quorate has made up again hides no typed host, but it hides an untyped one.
      const gone = design.hosts.filter(
        (host) =>
          !nextIds.has(host.id) &&
          !names.has(host.name.toLowerCase()) &&
          (isTyped(host) || !laterNames.has(host.name)),
      );
      const departure = gone.length > 0 && departureFrom(design, later);
      if (departure)
        for (const host of gone) {
          const own = confirmedAddressesOf(host).map((each) => movedWithNetwork(departure, each));
          if (!own.some((each) => addresses.has(each))) yield [host, departure];
          for (const each of own) addresses.add(each);
        }
      addNames(typed);
    }
    later.unshift(design);
  }
}

/** Whether a recent step may have removed a host or device. This is much quicker than planning an edit. */
export const mayHaveLostHosts = ({ topology }: TopologyIndex, past: readonly Topology[]): boolean =>
  past.slice(-mostSteps).some((design, step, all) => {
    const next = all[step + 1] ?? topology;
    const hasShifted = design.hosts.some(({ id }, at) => id !== next.hosts[at]?.id);
    return hasShifted || devicesIn(design).size > devicesIn(next).size;
  });

/** The departure from `design`, in which each step to one of `later` counts as an edit. */
function departureFrom(design: Topology, later: readonly Topology[]): Departure {
  const [left, since] = [indexTopology(design), later.map((each) => indexTopology(each))];
  const edits = since.map((after, at) => [since[at - 1] ?? left, after] as const);
  return { left, present: since.at(-1)!, since, edits };
}

/**
 * Gives each host that `draft` has made up the values of a lost host of its role, and returns their
 * names. A running cluster gets no host back, because its user deletes a failed host to replace it.
 * @param past the designs of the undo history, oldest first
 */
export function recallLostHosts(
  draft: DesignDraft,
  present: TopologyIndex,
  past: readonly Topology[],
): string[] {
  const { index } = draft;
  const madeUp = new Set(
    index.topology.hosts.filter((each) => !present.hosts.has(each.id) && hasNoRealAddress(each)),
  );
  const returned: string[] = [];
  if (madeUp.size === 0 || !valuesFollowIn(present.topology)) return returned;
  for (const [old, departure] of lostHosts(past, present, index)) {
    const role = roleOfHost(departure.left, old);
    const alike = [...madeUp].filter((each) => roleOfHost(index, each) === role);
    const unnamed = alike.filter((each) => !hasOwnName(each));
    const host =
      alike.find(({ name }) => name === old.name) ??
      unnamed.find(({ failureDomain }) => failureDomain === old.failureDomain) ??
      unnamed[0];
    if (host === undefined || returned.includes(old.name)) continue;
    // A host without a typed name or address returns only to a layer that grows, and only if it had
    // other settings than the made-up one.
    const isWorthIt =
      isTyped(old) ||
      (present.topology.hosts.some((each) => roleOfHost(present, each) === role) &&
        !sameValue(settingsOfHost(departure.left, old), settingsOfHost(index, host)));
    if (!isWorthIt) continue;
    const components = index.componentsOnHost.get(host.id) ?? [];
    const main = components.filter(({ kind }) => kind === role);
    recallHosts(draft, departure, main, () => old);
    const { name } = draft.index.hosts.get(host.id)!;
    for (const each of components)
      if (each.name === host.name) draft.patch('components', each.id, { name });
    // A host with its own name has returned with a switch, which has chosen its settings.
    if (!hasOwnName(host)) recallRoles(draft, departure, old, host.id);
    returned.push(name);
    madeUp.delete(host);
    if (madeUp.size === 0) break;
  }
  return returned;
}

/** Gives the device that `draft` has added the name, location and notes of the last lost one. */
function recallLostDevice(
  draft: DesignDraft,
  present: Topology,
  past: readonly Topology[],
): string[] {
  const added = [...devicesIn(draft.index.topology).values()].find(
    ({ id }) => !devicesIn(present).has(id),
  );
  if (added === undefined || !valuesFollowIn(present)) return [];
  const [design, old] = lostDevices(past, present).next().value ?? [];
  if (design === undefined || old === undefined) return [];
  const { id } = added;
  draft.run({ type: 'rename', id, name: old.name });
  if (draft.index.domains.has(old.failureDomain ?? ''))
    draft.run({ type: 'move-host', host: id, failureDomain: old.failureDomain! });
  for (const { on, text } of design.notes ?? [])
    if (on === old.id) draft.run({ type: 'add-note', text, on: id });
  return [old.name];
}

/** The named devices that have left an endpoint which stayed, the latest loss first. */
function* lostDevices(
  past: readonly Topology[],
  present: Topology,
): Generator<readonly [Topology, BalancerDevice], undefined> {
  const names = new Set(namedElementsOf(present).map(({ name }) => name.toLowerCase()));
  let next = present;
  for (const design of past.slice(-mostSteps).toReversed()) {
    for (const old of devicesIn(design).values()) {
      const hasLeft =
        !devicesIn(next).has(old.id) && next.endpoints.some(({ id }) => id === old.endpoint.id);
      if (!hasOwnName(old) || names.has(old.name.toLowerCase())) continue;
      if (hasLeft) yield [design, old];
      names.add(old.name.toLowerCase());
    }
    next = design;
  }
}

/** The edit of a button that adds hosts. */
export interface PlannedGrowth {
  readonly command: Command;
  /** The names of the lost hosts that return. */
  readonly returning: readonly string[];
}

/** The edit `growth`, with lost hosts instead of made-up ones. */
export function withLostHosts(
  index: TopologyIndex,
  past: readonly Topology[],
  growth: Command,
): PlannedGrowth {
  const plain = { command: growth, returning: [] };
  if (growth.type !== 'batch' || !mayHaveLostHosts(index, past)) return plain;
  const draft = new DesignDraft(index);
  draft.run(growth);
  const returning = [
    ...recallLostHosts(draft, index, past),
    ...recallLostDevice(draft, index.topology, past),
  ];
  const label = message(texts.back, { label: growth.label, names: returning });
  const command = returning.length > 0 && draft.toBatch(label);
  return command ? { command, returning } : plain;
}
