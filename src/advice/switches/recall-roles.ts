/**
 * This file gives a returning host what its components had: their settings, links and memberships.
 * For example, lb-1 has its VRRP priority again, so it holds the VIP as before.
 */
import { applyCommand } from '../../design/commands/apply.ts';
import type { DesignDraft } from '../../design/commands/draft.ts';
import { addComponentToHost } from '../../design/commands/layers/grow.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { hasHolders, vipMemberIds } from '../../design/model/schema/endpoint-traits.ts';
import type { Component, ComponentKind, Host } from '../../design/model/topology.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import { optionOf } from './choosers.ts';
import { presentIdsOf, type Departure } from './departure.ts';
import { recallChecks } from './recall-checks.ts';
import { adaptedDesign, patchToEarlier, withoutFields } from './recall-settings.ts';

/** The fields that describe one component. The others usually change for a whole layer at once. */
const individualFields: ReadonlySet<string> = new Set(['priority', 'availability', 'faults']);

const componentsOn = (index: TopologyIndex, host: string): readonly Component[] =>
  index.componentsOnHost.get(host) ?? [];

const layerOf = ({ topology }: TopologyIndex, kind: ComponentKind): Component[] =>
  topology.components.filter((each) => each.kind === kind);

const isLearner = (index: TopologyIndex, id: string): boolean =>
  index.clusterOfMember.get(id)?.members.some((it) => it.component === id && it.learner) === true;

/** What the user can state about a host, except for its name, addresses and location. */
export function settingsOfHost(index: TopologyIndex, host: Host): unknown {
  const { notes = [], checks, links, endpoints } = index.topology;
  const ids = new Set([host, ...componentsOn(index, host.id)].map(({ id }) => id));
  const ownLinks = links.filter(({ from, to }) => ids.has(from) || ids.has(to));
  return {
    host: withoutFields(host, ['id', 'name', 'addresses', 'failureDomain', 'placeholders']),
    components: Object.fromEntries(
      componentsOn(index, host.id).map((each) => [
        each.kind,
        [
          withoutFields(each, ['id', 'name', 'host']),
          isLearner(index, each.id),
          endpoints.map((vip) => vipMemberIds(vip).includes(each.id)),
        ],
      ]),
    ),
    standbyLinks: ownLinks.filter((link) => link.kind === 'forwards' && link.mode === 'standby')
      .length,
    notes: notes.filter(({ on }) => on === host.id).length,
    waivers: checks.waivers.filter(({ element = '' }) => ids.has(element)).length,
  };
}

/**
 * Gives the new host `id` the components of the removed host `old`, with all their values.
 * @param departure its first step has removed `old`
 */
export function recallRoles(draft: DesignDraft, departure: Departure, old: Host, id: string): void {
  const { left, present, since, edits } = departure;
  const pairs = new Map<string, string>();
  for (const { id: oldId, kind } of componentsOn(left, old.id)) {
    const taken = new Set(pairs.values());
    const made = componentsOn(draft.index, id).find((it) => it.kind === kind && !taken.has(it.id));
    // A role does not return if its layer has changed since, as when etcd has left the masters.
    const hostsIn = (index: TopologyIndex) => layerOf(index, kind).map(({ host }) => host);
    const mayReturn = kind === 'worker' || sameValue(hostsIn(since[0]!), hostsIn(present));
    if (made || mayReturn) pairs.set(oldId, made?.id ?? addComponentToHost(draft, id, kind));
  }
  if (draft.refused) return;
  for (const [oldId, newId] of pairs) recallComponent(draft, departure, oldId, newId);
  const ids = new Map([...presentIdsOf(departure, draft.index), ...pairs]);
  const isWiredAlike = [optionOf.front, optionOf.placement].every(
    (read) => read(left) === read(draft.index),
  );
  if (isWiredAlike) {
    recallMemberships(draft, left, pairs, ids);
    recallOwnLinks(draft, left, pairs, ids);
  }
  const own = new Set([id, ...pairs.values()]);
  recallChecks(draft, { ...departure, edits: edits.slice(1) }, (each) => own.has(each));
}

/**
 * Gives a component its earlier settings. A setting that the user has since changed for the whole
 * layer keeps the later value, and a name or priority that another component has now stays new.
 */
function recallComponent(
  draft: DesignDraft,
  departure: Departure,
  oldId: string,
  id: string,
): void {
  const [{ left, present }, { index }] = [departure, draft];
  const old = adaptedDesign(departure, index).components.find((each) => each.id === oldId)!;
  const now = index.components.get(id)!;
  const [earlier, later] = [layerOf(left, old.kind), layerOf(present, old.kind)];
  const hasValue = (field: string) => (each: Component) => sameValue(each[field], old[field]);
  const isOutdated = (field: string): boolean =>
    !individualFields.has(field) &&
    later.length > 0 &&
    earlier.every(hasValue(field)) &&
    !later.some(hasValue(field));
  const fields = Object.keys({ ...now, ...old });
  const kept = fields.filter((field) =>
    field === 'priority' || field === 'name' ? later.some(hasValue(field)) : isOutdated(field),
  );
  const isNamedAfterHost = old.name === left.hosts.get(old.host)?.name;
  draft.patch('components', id, {
    ...patchToEarlier(now, old, kept),
    ...(isNamedAfterHost && { name: index.hosts.get(now.host)!.name }),
  });
}

/** Maps ids in the design that was left to those in the draft. */
type IdMap = ReadonlyMap<string, string>;

/** Makes the components of `pairs` learners, and members of VIPs, if they were. */
function recallMemberships(
  draft: DesignDraft,
  left: TopologyIndex,
  pairs: IdMap,
  ids: IdMap,
): void {
  for (const [oldId, id] of pairs) {
    const [cluster, learner] = [draft.index.clusterOfMember.get(id), isLearner(left, oldId)];
    if (cluster && learner) {
      const members = cluster.members.map((it) => (it.component === id ? { ...it, learner } : it));
      draft.patch('etcdClusters', cluster.id, { members });
    }
    for (const old of left.topology.endpoints) {
      const vip = draft.index.endpoints.get(ids.get(old.id) ?? '');
      if (!hasHolders(vip)) continue;
      const others = vip.members.filter((each) => each !== id);
      const at = vipMemberIds(old).indexOf(oldId);
      draft.patch('endpoints', vip.id, { members: at < 0 ? others : others.toSpliced(at, 0, id) });
    }
  }
}

/** Gives the components of `pairs` their earlier links. One to an element that is new since stays. */
function recallOwnLinks(draft: DesignDraft, left: TopologyIndex, pairs: IdMap, ids: IdMap): void {
  const [own, known] = [new Set(pairs.values()), new Set(ids.values())];
  const linkBetween = (from: string, to: string) =>
    draft.index.linksFrom.get(from)?.find((each) => each.to === to);
  const returned = new Set<string>();
  for (const old of left.topology.links) {
    const [from, to] = [ids.get(old.from), ids.get(old.to)];
    if (from === undefined || to === undefined || !(own.has(from) || own.has(to))) continue;
    const connect = { type: 'connect', from, to } as const;
    if (!linkBetween(from, to) && applyCommand(draft.index.topology, connect).ok)
      draft.run(connect);
    const link = linkBetween(from, to);
    if (link === undefined) continue;
    draft.patch('links', link.id, patchToEarlier(link, old, ['from', 'to']));
    returned.add(link.id);
  }
  const surplus = draft.index.topology.links.filter(
    ({ id, from, to }) =>
      !returned.has(id) && (own.has(from) || own.has(to)) && known.has(from) && known.has(to),
  );
  draft.run({ type: 'remove', ids: surplus.map(({ id }) => id) });
}
