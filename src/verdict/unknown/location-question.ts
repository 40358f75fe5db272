import type { DesignDraft } from '../../design/commands/draft.ts';
import { nestingProblem } from '../../design/commands/moving/nesting.ts';
import { domainsOfKind, groupByDomain } from '../../design/graph/domains.ts';
import { domainChain, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { regionOfAllZones, unplacedHosts, type Unplaced } from '../../design/graph/unplaced.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { joinWithAnd } from '../../design/model/wording/join-list.ts';
import { failureDomainKindNames } from '../../design/model/wording/kind-names.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { endpointLocationIds } from '../../design/model/load-balancing/outside-balancer.ts';
import type { FailureDomain } from '../../design/model/topology.ts';
import type { UnknownFact } from '../../design/model/provenance/unknown-facts.ts';
import type { Definition, FurtherAnswer } from './definition.ts';
import { locationsIn } from '../../design/model/storage.ts';

const inLocation = localizedTexts({
  question: 'Which {kind} {count|is|are} {names} in?',
  one: '{names} is in a separate {kind}',
  each: '{names} are each in a separate {kind}',
  apart: 'In another {kind}',
  eachApart: 'Each in its own {kind}',
  firstApart: '{name} is in another {kind}',
  there: { en: 'In {place}', as: 'answer' },
  firstThere: { en: '{name} is in {place}', as: 'answer' },
  allThere: { en: 'All in {place}', as: 'answer' },
});

const onHypervisor: typeof inLocation = localizedTexts({
  question: 'Which hypervisor {count|is|are} {names} on?',
  one: '{names} does not share a hypervisor',
  each: '{names} are on separate physical machines',
  apart: 'Dedicated machine',
  eachApart: 'Separate machines',
  firstApart: '{name} is on its own machine',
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
/** How many locations are offered as answers. The field “Location” offers all of them. */
const mostPlaces = 12;

/**
 * The hosts with an unknown location, grouped by the kind of location. Each is asked only for its
 * outermost one, which narrows the choice of the inner ones.
 */
const unplacedGroups = memoizeWeak((index: TopologyIndex) => {
  const firstOfEach = (all: readonly Unplaced[], by: 'host' | 'whole'): Unplaced[] =>
    Array.from(groupBy(all, (each) => each[by].id).values(), ([first]) => first);
  const asked = firstOfEach(firstOfEach(unplacedHosts(index), 'host'), 'whole');
  return [...groupBy(asked, ({ kind }) => kind).values()];
});

export function unknownLocations(index: TopologyIndex): readonly UnknownFact[] {
  return unplacedGroups(index).map(([{ whole }]) => ({ fact: 'location', element: whole.id }));
}

/**
 * The ids of the hosts in a location question that could turn out to be inside one of `locations`.
 */
export function hostsPossiblyIn(
  index: TopologyIndex,
  { element }: UnknownFact,
  locations: readonly string[],
): readonly string[] {
  const group = unplacedGroups(index).find(([{ whole }]) => whole.id === element) ?? [];
  const asked = new Set(group.map(({ whole }) => whole.id));
  const places = locationsIn(index.topology).filter((place) =>
    domainChain(index, place.id).some(({ id }) => locations.includes(id)),
  );
  const all = unplacedHosts(index);
  const hosts = new Set(all.flatMap(({ host, whole }) => (asked.has(whole.id) ? [host] : [])));
  const canBeInPlaces = (each: Unplaced): boolean =>
    places.some(
      (place) => place.kind === each.kind && elementToMove(index, each, place) !== undefined,
    );
  return all.flatMap((each) => (hosts.has(each.host) && canBeInPlaces(each) ? [each.host.id] : []));
}

/**
 * Asks in which location some hosts are. The answers place either all of them or only the first.
 */
export function locationQuestion(
  index: TopologyIndex,
  { element }: UnknownFact,
): Definition | undefined {
  const group = unplacedGroups(index).find(([{ whole }]) => whole.id === element);
  if (group === undefined) return undefined;
  const [first] = group;
  const words = first.kind === 'hypervisor' ? onHypervisor : inLocation;
  const isOne = group.length === 1;
  const data = {
    kind: failureDomainKindNames[first.kind],
    count: group.length,
    name: first.whole.name,
    names: truncatedNameList(group),
  };
  const furtherAnswers = (): FurtherAnswer[] => {
    const places = candidateLocations(index, first);
    const locationAnswers = (
      text: keyof typeof words,
      some: readonly Unplaced[],
    ): FurtherAnswer[] =>
      places.map((place) => [
        message(words[text], { ...data, place: place.name }),
        (draft) => some.forEach((each) => moveIntoLocation(draft, each, place)),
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
    if (isOne) return [...locationAnswers('there', group), ...elsewhere];
    return [
      ...(places.length === 1 ? locationAnswers('allThere', group) : []),
      ...locationAnswers('firstThere', [first]),
      [message(words.firstApart, data), (draft) => placeSeparately(draft, first), 'first-separate'],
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
      (draft) => (isOne ? placeSeparately(draft, first) : placeEachSeparately(draft, group)),
      'separate',
    ],
    further: furtherAnswers,
  };
}

function truncatedNameList(group: readonly Unplaced[]): Message {
  const names = group.map(({ whole }) => whole.name);
  const others = message(texts.others, { count: names.length - 2 });
  return joinWithAnd(names.length > mostNames ? [...names.slice(0, 2), others] : names);
}

/** The locations that the host could be in. Those with the fewest hosts of its role come first. */
function candidateLocations(index: TopologyIndex, unplaced: Unplaced): readonly FailureDomain[] {
  const roles = new Set(index.componentsOnHost.get(unplaced.host.id)?.map(({ kind }) => kind));
  const peers = index.topology.components.filter(({ kind }) => roles.has(kind));
  const { groups } = groupByDomain(index, peers, unplaced.kind);
  const held = new Map(groups.map(({ domain, members }) => [domain, members.length]));
  return domainsOfKind(index, unplaced.kind)
    .filter((place) => elementToMove(index, unplaced, place) !== undefined)
    .toSorted((a, b) => (held.get(a) ?? 0) - (held.get(b) ?? 0))
    .slice(0, mostPlaces);
}

/**
 * The id of the element to move so that the host is in `place`: the host itself, or a domain around
 * it, such as its rack. Undefined if `place` conflicts with the host's known locations.
 */
function elementToMove(
  index: TopologyIndex,
  { host }: Unplaced,
  place: FailureDomain,
): string | undefined {
  const around = domainChain(index, place.id);
  const own = domainChain(index, host.failureDomain).filter((each) => !around.includes(each));
  const canNest = ({ kind }: FailureDomain): boolean =>
    around.every((each) => each.kind !== kind) && !nestingProblem(index, kind, place.id);
  return own.every(canNest) ? (own.at(-1) ?? host).id : undefined;
}

function moveIntoLocation(draft: DesignDraft, unplaced: Unplaced, place: FailureDomain): void {
  const id = elementToMove(draft.index, unplaced, place);
  if (id === undefined) draft.refuse();
  else moveElement(draft, id, place.id);
}

function placeSeparately(draft: DesignDraft, unplaced: Unplaced): void {
  if (unplaced.kind === 'hypervisor') draft.patch('hosts', unplaced.host.id, { ownMachine: true });
  else addLocation(draft, unplaced);
}

/**
 * Gives each host a separate location, reusing an empty one with the right parent if there is one.
 */
function placeEachSeparately(draft: DesignDraft, group: readonly Unplaced[]): void {
  for (const unplaced of group) {
    const { index } = draft;
    const empty = domainsOfKind(index, unplaced.kind).find(
      ({ id, parent }) =>
        parent === newLocationParentId(index, unplaced) && isBlankLocation(index, id),
    );
    if (empty === undefined || unplaced.kind === 'hypervisor') placeSeparately(draft, unplaced);
    else moveIntoLocation(draft, unplaced, empty);
  }
}

/** Whether a location has no hosts, inner domains, endpoints, subnets or firewalls. */
function isBlankLocation({ topology, hostsIn, domainsIn }: TopologyIndex, id: string): boolean {
  const { hostSubnets, firewalls } = topology.network;
  return (
    !hostsIn.has(id) &&
    !domainsIn.has(id) &&
    !topology.endpoints.flatMap(endpointLocationIds).includes(id) &&
    [...hostSubnets, ...firewalls].every(({ failureDomain }) => failureDomain !== id)
  );
}

/**
 * The id of the parent for a new location around `whole`, which is the host or a domain around it.
 */
function newLocationParentId(index: TopologyIndex, { host, whole }: Unplaced): string | undefined {
  const around = whole === host ? host.failureDomain : index.domains.get(whole.id)?.parent;
  return around ?? regionOfAllZones(index)?.id;
}

function addLocation(draft: DesignDraft, unplaced: Unplaced): void {
  const { kind, whole } = unplaced;
  const parent = newLocationParentId(draft.index, unplaced);
  const added = draft.create({ type: 'add-failure-domain', kind, ...(parent && { parent }) });
  moveElement(draft, whole.id, added);
}

function moveElement(draft: DesignDraft, id: string, place: string): void {
  draft.run(
    draft.index.hosts.has(id)
      ? { type: 'move-host', host: id, failureDomain: place }
      : { type: 'move-failure-domain', domain: id, parent: place },
  );
}
