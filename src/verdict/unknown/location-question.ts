import type { DesignDraft } from '../../design/commands/draft.ts';
import { nestingProblem } from '../../design/commands/nesting.ts';
import { domainsOfKind, groupByDomain } from '../../design/graph/domains.ts';
import { domainChain, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { regionOfAllZones, unplacedHosts, type Unplaced } from '../../design/graph/unplaced.ts';
import { groupBy } from '../../design/model/group-by.ts';
import { joinWithAnd } from '../../design/model/join-list.ts';
import { failureDomainKindNames } from '../../design/model/kind-names.ts';
import { memoizeWeak } from '../../design/model/memoize.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { locationsOf } from '../../design/model/outside-balancer.ts';
import type { FailureDomain } from '../../design/model/topology.ts';
import type { UnknownFact } from '../../design/model/unknown.ts';
import type { Definition, FurtherAnswer } from './definition.ts';

const inLocation = localizedTexts({
  question: 'In which {kind} {count|is|are} {names}?',
  one: '{names} is in a separate {kind}',
  each: '{names} are each in a separate {kind}',
  apart: 'In another {kind}',
  eachApart: 'A separate {kind} for each',
  firstApart: '{name} is in another {kind}',
  there: { en: 'In {place}', as: 'answer' },
  firstThere: { en: '{name} is in {place}', as: 'answer' },
  allThere: { en: 'All in {place}', as: 'answer' },
});

const onHypervisor: typeof inLocation = localizedTexts({
  question: 'On which hypervisor {count|is|are} {names}?',
  one: '{names} is a separate machine',
  each: '{names} are separate machines',
  apart: 'It is a separate machine',
  eachApart: 'They are separate machines',
  firstApart: '{name} is a separate machine',
  there: { en: 'On {place}', as: 'answer' },
  firstThere: { en: '{name} is on {place}', as: 'answer' },
  allThere: { en: 'All on {place}', as: 'answer' },
});

const texts = localizedTexts({
  others: '{count} others',
  name: '{kind} of {names}',
  otherHypervisor: '{name} is on another hypervisor',
});

const mostNames = 3;
/** The field “Location” has all of them. */
const mostPlaces = 12;

/** One group for each kind. A host is asked only for its outermost location, which narrows the rest. */
const groupsOf = memoizeWeak((index: TopologyIndex) => {
  const firstOfEach = (all: readonly Unplaced[], by: 'host' | 'whole'): Unplaced[] =>
    Array.from(groupBy(all, (each) => each[by].id).values(), ([first]) => first);
  const asked = firstOfEach(firstOfEach(unplacedHosts(index), 'host'), 'whole');
  return [...groupBy(asked, ({ kind }) => kind).values()];
});

export function unknownLocations(index: TopologyIndex): readonly UnknownFact[] {
  return groupsOf(index).map(([{ whole }]) => ({ fact: 'location', element: whole.id }));
}

/** The hosts of a question that its answers, and those to the next ones, can put into these locations. */
export function hostsPossiblyIn(
  index: TopologyIndex,
  { element }: UnknownFact,
  locations: readonly string[],
): readonly string[] {
  const group = groupsOf(index).find(([{ whole }]) => whole.id === element) ?? [];
  const asked = new Set(group.map(({ whole }) => whole.id));
  const places = index.topology.failureDomains.filter((place) =>
    domainChain(index, place.id).some(({ id }) => locations.includes(id)),
  );
  const all = unplacedHosts(index);
  const hosts = new Set(all.flatMap(({ host, whole }) => (asked.has(whole.id) ? [host] : [])));
  const fits = (each: Unplaced): boolean =>
    places.some((place) => place.kind === each.kind && movedInto(index, each, place) !== undefined);
  return all.flatMap((each) => (hosts.has(each.host) && fits(each) ? [each.host.id] : []));
}

/** Where hosts are. If no answer holds for all of them, they are placed one after the other. */
export function locationQuestion(
  index: TopologyIndex,
  { element }: UnknownFact,
): Definition | undefined {
  const group = groupsOf(index).find(([{ whole }]) => whole.id === element);
  if (group === undefined) return undefined;
  const [first] = group;
  const words = first.kind === 'hypervisor' ? onHypervisor : inLocation;
  const isOne = group.length === 1;
  const data = {
    kind: failureDomainKindNames[first.kind],
    count: group.length,
    name: first.whole.name,
    names: namesOf(group),
  };
  const further = (): FurtherAnswer[] => {
    const places = placesFor(index, first);
    const into = (text: keyof typeof words, some: readonly Unplaced[]): FurtherAnswer[] =>
      places.map((place) => [
        message(words[text], { ...data, place: place.name }),
        (draft) => some.forEach((each) => putInto(draft, each, place)),
        `${some.length > 1 ? 'all-in' : 'in'}-${place.name}`,
      ]);
    const elsewhere: FurtherAnswer[] =
      first.kind === 'hypervisor'
        ? [
            [
              message(texts.otherHypervisor, data),
              (draft) => addLocation(draft, first),
              'other-hypervisor',
            ],
          ]
        : [];
    if (isOne) return [...into('there', group), ...elsewhere];
    return [
      ...(places.length === 1 ? into('allThere', group) : []),
      ...into('firstThere', [first]),
      [message(words.firstApart, data), (draft) => setApart(draft, first), 'first-separate'],
      ...elsewhere,
    ];
  };
  return {
    name: texts.name,
    question: words.question,
    condition: isOne ? words.one : words.each,
    data,
    yes: [
      isOne ? words.apart : words.eachApart,
      (draft) => (isOne ? setApart(draft, first) : setEachApart(draft, group)),
      'separate',
    ],
    further,
  };
}

function namesOf(group: readonly Unplaced[]): Message {
  const names = group.map(({ whole }) => whole.name);
  const others = message(texts.others, { count: names.length - 2 });
  return joinWithAnd(names.length > mostNames ? [...names.slice(0, 2), others] : names);
}

/** The locations that fit what is known of a host. Those with the fewest of its peers are first. */
function placesFor(index: TopologyIndex, unplaced: Unplaced): readonly FailureDomain[] {
  const roles = new Set(index.componentsOnHost.get(unplaced.host.id)?.map(({ kind }) => kind));
  const peers = index.topology.components.filter(({ kind }) => roles.has(kind));
  const { groups } = groupByDomain(index, peers, unplaced.kind);
  const held = new Map(groups.map(({ domain, members }) => [domain, members.length]));
  return domainsOfKind(index, unplaced.kind)
    .filter((place) => movedInto(index, unplaced, place) !== undefined)
    .toSorted((a, b) => (held.get(a) ?? 0) - (held.get(b) ?? 0))
    .slice(0, mostPlaces);
}

/** The id of what moves, so that a host keeps its stated locations. Undefined if it would lose one. */
function movedInto(
  index: TopologyIndex,
  { host }: Unplaced,
  place: FailureDomain,
): string | undefined {
  const around = domainChain(index, place.id);
  const own = domainChain(index, host.failureDomain).filter((each) => !around.includes(each));
  const fits = ({ kind }: FailureDomain): boolean =>
    around.every((each) => each.kind !== kind) && !nestingProblem(index, kind, place.id);
  return own.every(fits) ? (own.at(-1) ?? host).id : undefined;
}

function putInto(draft: DesignDraft, unplaced: Unplaced, place: FailureDomain): void {
  const id = movedInto(draft.index, unplaced, place);
  if (id === undefined) draft.refuse();
  else move(draft, id, place.id);
}

function setApart(draft: DesignDraft, unplaced: Unplaced): void {
  if (unplaced.kind === 'hypervisor') draft.patch('hosts', unplaced.host.id, { ownMachine: true });
  else addLocation(draft, unplaced);
}

/** Uses a blank location instead of a new one, if both would have the same parent. */
function setEachApart(draft: DesignDraft, group: readonly Unplaced[]): void {
  for (const unplaced of group) {
    const { index } = draft;
    const empty = domainsOfKind(index, unplaced.kind).find(
      ({ id, parent }) =>
        parent === parentForSeparate(index, unplaced) && isBlankLocation(index, id),
    );
    if (empty === undefined || unplaced.kind === 'hypervisor') setApart(draft, unplaced);
    else putInto(draft, unplaced, empty);
  }
}

/** Whether a location is like a new one: without contents, subnet or firewall that change the verdict. */
function isBlankLocation({ topology, hostsIn, domainsIn }: TopologyIndex, id: string): boolean {
  const { hostSubnets, firewalls } = topology.network;
  return (
    !hostsIn.has(id) &&
    !domainsIn.has(id) &&
    !topology.endpoints.flatMap(locationsOf).includes(id) &&
    [...hostSubnets, ...firewalls].every(({ failureDomain }) => failureDomain !== id)
  );
}

/** The id of the location that would contain a separate location for `whole`. */
function parentForSeparate(index: TopologyIndex, { host, whole }: Unplaced): string | undefined {
  const around = whole === host ? host.failureDomain : index.domains.get(whole.id)?.parent;
  return around ?? regionOfAllZones(index)?.id;
}

function addLocation(draft: DesignDraft, unplaced: Unplaced): void {
  const { kind, whole } = unplaced;
  const parent = parentForSeparate(draft.index, unplaced);
  const added = draft.create({ type: 'add-failure-domain', kind, ...(parent && { parent }) });
  move(draft, whole.id, added);
}

function move(draft: DesignDraft, id: string, place: string): void {
  draft.run(
    draft.index.hosts.has(id)
      ? { type: 'move-host', host: id, failureDomain: place }
      : { type: 'move-failure-domain', domain: id, parent: place },
  );
}
