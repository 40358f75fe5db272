/** What it does to cut the link between two zones, while all other links work. */
import { domainOfKind, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { zoneLinksOf, type ZoneLink } from '../../../design/graph/zone-links.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import { memoizeWeak } from '../../../design/model/utils/memoize.ts';
import { elementsAffectingApi } from '../elements.ts';
import { evaluateScenario } from '../evaluate.ts';
import { failureModelOf } from '../structure/failure-model.ts';
import { connectivityOf } from '../structure/reach.ts';
import type { Scenario, SideState } from '../verdict.ts';
import { nameMessage } from './explain/names.ts';

const texts = localizedTexts({ name: 'Link {a} – {b}' });

/** The scenario in which only `link` is cut. The etcd leader is at its first end, if it can stay there. */
export function cutOf(link: ZoneLink): Scenario {
  return { failed: [], cuts: [link] };
}

/** The link of a scenario that does nothing but disconnect two zones. */
export function onlyCutLink(index: TopologyIndex, scenario: Scenario): ZoneLink | undefined {
  const { failed, partition, cuts: [[a = '', b = ''] = [], other] = [] } = scenario;
  const isOnly = other === undefined && failed.length === 0 && partition === undefined;
  const isLink = a !== b && [a, b].every((id) => index.domains.get(id)?.kind === 'zone');
  return isOnly && isLink ? [a, b] : undefined;
}

/** The states of the sides of a cut link, with the etcd leader in `leaderIn` if it can stay there. */
export function sidesOfCut(
  index: TopologyIndex,
  link: ZoneLink,
  leaderIn = link[0],
): readonly SideState[] {
  const scenario = { ...cutOf(link), leaderIn };
  const population = elementsAffectingApi(failureModelOf(index));
  return evaluateScenario(index, scenario, connectivityOf(index, scenario), population);
}

/** The number of hosts that lose the API. One that loses some requests counts in part. */
export function harmOf(sides: readonly SideState[]): number {
  return sides.reduce(
    (sum, { api, hosts, failingShare }) =>
      sum + hosts.length * (api === 'unavailable' ? 1 : failingShare),
    0,
  );
}

interface RatedCut {
  readonly link: ZoneLink;
  readonly harm: number;
  /** The masters that stay usable. Requests to the others hang, even if no client loses the API. */
  readonly usable: number;
}

function rateCut(index: TopologyIndex, link: ZoneLink): RatedCut {
  const sides = sidesOfCut(index, link);
  const usable = new Set(sides.flatMap(({ usableControlPlanes }) => usableControlPlanes)).size;
  return { link, harm: harmOf(sides), usable };
}

const worstFirst = (a: RatedCut, b: RatedCut): number => b.harm - a.harm || a.usable - b.usable;

function atWorseEnd(index: TopologyIndex, [a, b]: ZoneLink): RatedCut {
  const [inA, inB] = [rateCut(index, [a, b]), rateCut(index, [b, a])];
  return worstFirst(inA, inB) <= 0 ? inA : inB;
}

/** Orders the ends of a cut so that the etcd leader is where it does more harm. */
export function withWorseLeader(index: TopologyIndex, ends: ZoneLink): ZoneLink {
  return atWorseEnd(index, ends).link;
}

/** The links between zones, the most harmful first, each with the etcd leader at its worse end. */
export const linksToCut = memoizeWeak((index: TopologyIndex): readonly ZoneLink[] =>
  zoneLinksOf(index)
    .map((link) => atWorseEnd(index, link))
    .toSorted(worstFirst)
    .map(({ link }) => link),
);

/** The names of the ends in document order, so that they do not depend on the etcd leader. */
export function endNamesOf(index: TopologyIndex, link: ZoneLink): { a: Message; b: Message } {
  const position = (id: string): number =>
    index.topology.failureDomains.findIndex((each) => each.id === id);
  const [a, b] = position(link[0]) < position(link[1]) ? link : [link[1], link[0]];
  return { a: nameMessage(index, a), b: nameMessage(index, b) };
}

export function linkName(index: TopologyIndex, link: ZoneLink): Message {
  return message(texts.name, endNamesOf(index, link));
}

export function zoneIdOfHost(index: TopologyIndex, host: string): string | undefined {
  return domainOfKind(index, index.hosts.get(host) ?? {}, 'zone')?.id;
}

/** The zone of the etcd leader, if a cut leaves other members without one. */
export function leaderZoneOf(
  index: TopologyIndex,
  sides: readonly SideState[],
): string | undefined {
  const leader = sides[0]?.etcd.find(({ split }) => split?.leader !== undefined)?.split?.leader;
  return leader && zoneIdOfHost(index, leader);
}
