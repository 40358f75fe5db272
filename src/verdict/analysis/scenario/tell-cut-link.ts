/** The words for a cut link: where the API stops, what the etcd leader changes, and what would help. */
import { installedEtcdAccess } from '../../../design/graph/embedded-etcd.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { ZoneLink } from '../../../design/graph/zone-links.ts';
import { installerOf, isPlainKubeadm } from '../../../design/model/control-plane/installer.ts';
import {
  localizedTexts,
  message,
  type Localized,
  type Message,
} from '../../../design/model/message.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import { joinWithOr } from '../../../design/model/wording/join-list.ts';
import { describeOutageCause } from '../describe-cause.ts';
import { vipHeldTwice } from '../describe-stop.ts';
import { connectivityOf } from '../structure/reach.ts';
import type { SideState } from '../verdict.ts';
import { cutOf, endNamesOf, harmOf, leaderZoneOf, sidesOfCut, zoneIdOfHost } from './cut-links.ts';
import { nameMessage, namesInSentence } from './explain/names.ts';
import { failingPercent } from './outcome-texts.ts';
import type { ScenarioOutcome } from './scenario-report.ts';

const headlines = localizedTexts({
  keeps: 'The API stays up',
  stopsEverywhere: 'The API goes down everywhere',
  stops: 'The API goes down in {stopped}',
  mayStop: 'The API could go down in {stopped}',
  failsEverywhere: 'Up to {percent}% of API requests fail',
  fails: 'Up to {percent}% of API requests fail in {failing}',
  both: 'The API goes down in {stopped}, and up to {percent}% of requests fail in {failing}',
});

const clauses = localizedTexts({
  keeps: 'the API stays up',
  stopsEverywhere: 'the API goes down everywhere',
  stops: 'the API goes down in {stopped}',
  mayStop: 'the API could go down in {stopped}',
  failsEverywhere: 'up to {percent}% of API requests fail',
  fails: 'up to {percent}% of API requests fail in {failing}',
  both: 'the API goes down in {stopped}, and up to {percent}% of requests fail in {failing}',
});

/** For another position of the leader. The sentence on the VIP says what a third site gets. */
const otherClauses = { ...clauses, mayStop: { en: 'the API stays up at both ends' } };

const texts = localizedTexts({
  withLeader: '{outcome} (etcd leader in {zone})',
  cut: 'The link between {a} and {b} is cut',
  noZone: 'locations without a zone',
  cause: '{zone} has working masters, but {cause}.',
  leader: 'This assumes that the etcd leader is in {zone}.',
  worstLeader: 'This is the worst case, with the etcd leader in {zone}.',
  otherLeader: 'If the etcd leader is in {zones}, {outcome}.',
  leaderless: 'The etcd members at one end of the link may have no leader until it is restored.',
  twice: 'Hosts at both ends of the link hold the VIP.',
  twiceFor:
    'Hosts at both ends of the link hold the VIP, so clients in {zones} may connect to the wrong one.',
  noRerouting: 'Quorate assumes that no traffic is rerouted through {zones}.',
  ownMembers: 'Fewer requests would fail if each master used only its own etcd member.',
  separateHosts:
    'Some requests fail because the masters also use etcd members that have no leader. Quorate has no fix for this when etcd runs on separate hosts.',
  otherInstaller:
    'Some requests fail because the masters also use etcd members that have no leader. Quorate has no fix for this in {installer} clusters.',
  secondLink: 'To prevent this, add a second link on a separate route.',
  reroute:
    'To prevent this, add a second link on a separate route, or reroute traffic through {zones}.',
  dns: 'If you replaced the VIP with a health-checked DNS name, clients in {zones} could still reach the API.',
});

/** The most zones in which the etcd leader is tried. */
const mostLeaderZones = 7;

export interface ToldCutLink {
  /** “The link between A and B is cut” */
  readonly what: Message;
  /** “The API stops in B” */
  readonly result: Message;
  /** Sentences on the etcd leader, the VIP and the assumed routing. */
  readonly notes: readonly Message[];
  /** Those of `notes` that a picture needs: causes that it does not show, and what is assumed. */
  readonly caption: readonly Message[];
  /** Sentences on the changes that would help, or on a loss that no change avoids. */
  readonly advice: readonly Message[];
}

export function tellCutLink(
  index: TopologyIndex,
  link: ZoneLink,
  report: ScenarioOutcome,
): ToldCutLink {
  const sides = report.sides.map(({ state }) => state);
  const unsure = sides.filter(reachesTwoHolders);
  const twice = unsure.length === 0 ? texts.twice : texts.twiceFor;
  const leader = describeLeader(index, link, sides);
  const causes = describeOtherCauses(index, link, sides);
  const between = zonesBetween(index, link, sides);
  const routing = between ? [message(texts.noRerouting, { zones: between })] : [];
  return {
    what: message(texts.cut, endNamesOf(index, link)),
    result: describeOutcome(headlines, index, sides),
    notes: [
      ...causes,
      ...leader,
      ...(report.heldTwice.length > 0 ? [message(twice, { zones: zoneNames(index, unsure) })] : []),
      ...routing,
    ],
    caption: [...causes, ...leader.slice(0, 1), ...routing],
    advice: [
      ...adviseOnMembers(index, sides),
      ...adviseOnVip(index, link, sides),
      ...(harmOf(sides) === 0
        ? []
        : [between ? message(texts.reroute, { zones: between }) : message(texts.secondLink)]),
    ],
  };
}

/** The outcome as a part of a sentence: “the API stops in B”. */
export function cutOutcomeClause(index: TopologyIndex, sides: readonly SideState[]): Message {
  return describeOutcome(clauses, index, sides);
}

/** {@link cutOutcomeClause} for a table, with the zone of the etcd leader if that matters. */
export function cutOutcomeCell(index: TopologyIndex, sides: readonly SideState[]): Message {
  const [outcome, leader] = [cutOutcomeClause(index, sides), leaderZoneOf(index, sides)];
  return leader === undefined || harmOf(sides) === 0
    ? outcome
    : message(texts.withLeader, { outcome, zone: nameMessage(index, leader) });
}

/** Such clients get what the holder gets at which their route ends. The model takes the worst case. */
function reachesTwoHolders(side: SideState): boolean {
  return side.api === 'unavailable' && vipHeldTwice(side) !== undefined;
}

function describeOutcome(
  words: Readonly<Record<keyof typeof headlines, Localized>>,
  index: TopologyIndex,
  sides: readonly SideState[],
): Message {
  const down = sides.filter(({ api }) => api === 'unavailable');
  if (down.length === sides.length) return message(words.stopsEverywhere);
  const stopped = down.filter((side) => !reachesTwoHolders(side));
  const failing = sides.filter(({ api }) => api === 'partial');
  const stops = { stopped: zoneNames(index, stopped.length > 0 ? stopped : down) };
  if (failing.length === 0) {
    if (down.length === 0) return message(words.keeps);
    return message(stopped.length > 0 ? words.stops : words.mayStop, stops);
  }
  const percent = failingPercent(Math.max(...failing.map(({ failingShare }) => failingShare)));
  const fails = { percent, failing: zoneNames(index, failing) };
  if (failing.length === sides.length) return message(words.failsEverywhere, fails);
  return stopped.length > 0
    ? message(words.both, { ...stops, ...fails })
    : message(words.fails, fails);
}

function zoneIds(index: TopologyIndex, hosts: readonly string[]): string[] {
  const zones = new Set(hosts.map((host) => zoneIdOfHost(index, host)));
  return index.topology.failureDomains.flatMap(({ id }) => (zones.has(id) ? id : []));
}

function zoneNames(index: TopologyIndex, sides: readonly SideState[]): Message {
  const zones = zoneIds(
    index,
    sides.flatMap(({ hosts }) => hosts),
  );
  return zones.length > 0 ? namesInSentence(index, zones) : message(texts.noZone);
}

/** Why the API stops at an end that has working masters, such as a VIP that cannot move there. */
function describeOtherCauses(
  index: TopologyIndex,
  link: ZoneLink,
  sides: readonly SideState[],
): Message[] {
  return link.flatMap((zone) => {
    const isHere = (host: string): boolean => zoneIdOfHost(index, host) === zone;
    const side = sides.find(({ hosts }) => hosts.some(isHere));
    const hasMaster = index.controlPlanes.some(
      ({ id, host }) => isHere(host) && side?.usableControlPlanes.includes(id),
    );
    if (!side?.cause || !hasMaster) return [];
    const cause = describeOutageCause(index, side, side.cause);
    return message(texts.cause, { zone: nameMessage(index, zone), cause });
  });
}

function describeLeader(
  index: TopologyIndex,
  link: ZoneLink,
  sides: readonly SideState[],
): Message[] {
  const zone = leaderZoneOf(index, sides);
  if (zone === undefined) return [];
  const withMembers = zoneIds(
    index,
    index.etcdMembers.map(({ host }) => host),
  );
  const own = JSON.stringify(describeOutcome(otherClauses, index, sides));
  const others = [...new Set([...link, ...withMembers])]
    .slice(0, mostLeaderZones)
    .filter((id) => id !== zone)
    .map((id) => {
      const there = sidesOfCut(index, link, id);
      return { id, harm: harmOf(there), outcome: describeOutcome(otherClauses, index, there) };
    })
    .filter(({ outcome }) => JSON.stringify(outcome) !== own);
  if (others.length === 0) return [message(texts.leaderless)];
  const isWorst = others.every(({ harm }) => harm <= harmOf(sides));
  return [
    message(isWorst ? texts.worstLeader : texts.leader, { zone: nameMessage(index, zone) }),
    ...[...groupBy(others, ({ outcome }) => JSON.stringify(outcome)).values()].map((alike) =>
      message(texts.otherLeader, {
        zones: joinWithOr(alike.map(({ id }) => nameMessage(index, id))),
        outcome: alike[0].outcome,
      }),
    ),
  ];
}

/** The names of the zones that still reach both ends. */
function zonesBetween(
  index: TopologyIndex,
  link: ZoneLink,
  sides: readonly SideState[],
): Message | undefined {
  const { reaches } = connectivityOf(index, cutOf(link));
  const between = sides.filter((_, at) => sides.every((__, other) => reaches(at, other)));
  const zones = zoneIds(
    index,
    between.flatMap(({ hosts }) => hosts),
  ).filter((id) => index.domains.get(id)?.through === undefined);
  return zones.length === 0 ? undefined : namesInSentence(index, zones);
}

function adviseOnMembers(index: TopologyIndex, sides: readonly SideState[]): Message[] {
  const { controlPlanes, etcdMembers, topology } = index;
  const usesSeveral = controlPlanes.some(
    (master) => (installedEtcdAccess(index, master)?.members.length ?? 0) > 1,
  );
  if (!usesSeveral || leaderZoneOf(index, sides) === undefined) return [];
  const withMember = new Set(etcdMembers.map(({ host }) => host));
  const hasOwn = controlPlanes.every(({ host }) => withMember.has(host));
  if (hasOwn && isPlainKubeadm(topology.cluster)) return [message(texts.ownMembers)];
  if (sides.every(({ api }) => api !== 'partial')) return [];
  const installer = installerOf(topology.cluster).name;
  return [hasOwn ? message(texts.otherInstaller, { installer }) : message(texts.separateHosts)];
}

/** A DNS name helps the clients that have lost the VIP, but reach another of its hosts that works. */
function adviseOnVip(index: TopologyIndex, link: ZoneLink, sides: readonly SideState[]): Message[] {
  const { reaches, sideOf } = connectivityOf(index, cutOf(link));
  const helped = sides.filter(
    ({ api, vipHolders, servingLoadBalancers, usableControlPlanes }, at) =>
      api === 'unavailable' &&
      vipHolders.some(({ endpoint, unused }) => {
        const isOnMasters = index.endpoints.get(endpoint)?.kind === 'kube-vip';
        return (
          unused !== true &&
          (isOnMasters ? usableControlPlanes : servingLoadBalancers).some((id) =>
            reaches(at, sideOf(index.components.get(id)?.host)),
          )
        );
      }),
  );
  return helped.length === 0 ? [] : [message(texts.dns, { zones: zoneNames(index, helped) })];
}
