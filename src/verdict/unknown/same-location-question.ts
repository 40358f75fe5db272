import { mergeLocations } from '../../design/commands/layers/merge-locations.ts';
import {
  domainChain,
  allHostsInDomain,
  type TopologyIndex,
} from '../../design/graph/topology-index.ts';
import { nameInText } from '../../design/graph/name-of.ts';
import { message } from '../../design/model/message.ts';
import { devicesOf } from '../../design/model/load-balancing/devices.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { failureDomainKindNames } from '../../design/model/wording/kind-names.ts';
import { fuzzyLocationKeys } from '../../design/model/wording/location-name.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import type { FailureDomain } from '../../design/model/topology.ts';
import type { UnknownFact } from '../../design/model/provenance/unknown-facts.ts';
import { apiComponents, hostsOf } from '../../design/graph/domains.ts';
import { endpointLocationIds } from '../../design/model/load-balancing/outside-balancer.ts';
import type { CommonLoss, Definition } from './definition.ts';

const spellings = memoizeWeak(({ name }: FailureDomain) => fuzzyLocationKeys(name));

/**
 * Maps each location that the API uses to the similarly named locations that may be the same one.
 */
function similarlyNamedLocations(
  index: TopologyIndex,
): ReadonlyMap<FailureDomain, Set<FailureDomain>> {
  const used = [
    ...hostsOf(index, apiComponents(index)).map((host) => host.failureDomain),
    ...index.topology.endpoints.flatMap(endpointLocationIds),
  ];
  const matters = new Set(used.flatMap((id) => domainChain(index, id)));
  const domains = index.topology.failureDomains.filter((each) => matters.has(each));
  const spelt = groupBy(
    domains.flatMap((domain) => spellings(domain).own.map((key) => ({ key, domain }))),
    ({ key }) => key,
  );
  const found = new Map(domains.map((domain) => [domain, new Set<FailureDomain>()]));
  for (const one of domains) {
    for (const key of new Set(spellings(one).near)) {
      for (const { domain: other } of spelt.get(key) ?? []) {
        if (!mayBeSameLocation(index, one, other)) continue;
        found.get(one)?.add(other);
        found.get(other)?.add(one);
      }
    }
  }
  return found;
}

function mayBeSameLocation(
  index: TopologyIndex,
  one: FailureDomain,
  other: FailureDomain,
): boolean {
  if (one === other || one.kind !== other.kind) return false;
  // The user has answered that they differ. `differsFrom` stores names, so renaming either reopens
  // the question.
  if (one.differsFrom?.includes(other.name) && other.differsFrom?.includes(one.name)) return false;
  // A stale cell in a list puts one hypervisor into two racks. Only sites number theirs alike.
  if (one.kind === 'hypervisor' && siteAround(index, one) === siteAround(index, other)) return true;
  // Their parents must be compatible, because each zone can have its own `rack-1`.
  return isInParentOf(index, one, other) || isInParentOf(index, other, one);
}

const siteAround = (index: TopologyIndex, { id }: FailureDomain): FailureDomain | undefined =>
  domainChain(index, id).find(({ kind }) => kind === 'zone' || kind === 'region');

/** Whether `one` is inside the other location's parent. True if that has no parent. */
function isInParentOf(
  index: TopologyIndex,
  one: FailureDomain,
  { parent }: FailureDomain,
): boolean {
  return parent === undefined || domainChain(index, one.parent).some(({ id }) => id === parent);
}

/**
 * One pair to ask about from each group of similarly named locations. A third is asked about after
 * the answer.
 */
const similarLocationPairs = memoizeWeak((index: TopologyIndex) => {
  const namesakes = similarlyNamedLocations(index);
  const seen = new Set<FailureDomain>();
  return [...namesakes].flatMap(([one, [other]]) => {
    if (other === undefined || seen.has(one)) return [];
    const all = new Set([one]);
    // Collects all transitively similar locations. Iterating a set also visits the items that the
    // loop adds.
    for (const each of all) {
      seen.add(each);
      for (const next of namesakes.get(each) ?? []) all.add(next);
    }
    return [{ one, other, elements: [...all] }];
  });
});

export function possiblySameLocations(index: TopologyIndex): readonly CommonLoss[] {
  return similarLocationPairs(index).map(({ other, elements }) => ({
    fact: { fact: 'same-location', element: other.id },
    elements,
  }));
}

/**
 * The ids of all similarly named locations in a question, if any is in or inside `locations`.
 * Otherwise empty.
 */
export function similarLocationIds(
  index: TopologyIndex,
  { element }: UnknownFact,
  locations: readonly string[],
): readonly string[] {
  const pair = similarLocationPairs(index).find(({ other }) => other.id === element);
  const ids = pair?.elements.map(({ id }) => id) ?? [];
  const around = ids.flatMap((id) => domainChain(index, id));
  return around.some(({ id }) => locations.includes(id)) ? ids : [];
}

/**
 * The name of a host, device or endpoint in `domain`, to distinguish two locations of the same
 * name.
 */
function firstOccupantName(index: TopologyIndex, domain: FailureDomain): string {
  const { endpoints } = index.topology;
  const isInside = (id: string | undefined): boolean => domainChain(index, id).includes(domain);
  const occupant =
    allHostsInDomain(index, domain.id)[0] ??
    endpoints.flatMap(devicesOf).find(({ failureDomain }) => isInside(failureDomain)) ??
    endpoints.find((each) => endpointLocationIds(each).some(isInside));
  return occupant?.name ?? domain.id;
}

/** Asks whether two locations with nearly the same name are the same. */
export function sameLocationQuestion(
  index: TopologyIndex,
  { element }: UnknownFact,
): Definition | undefined {
  const pair = similarLocationPairs(index).find(({ other }) => other.id === element);
  if (pair === undefined) return undefined;
  const { one, other } = pair;
  const merges = [
    [one, other],
    [other, one],
  ] as const;
  // The inner one stays. If they are in different racks, only the user knows which rack is right.
  const merge = merges.find(([stays, goes]) => isInParentOf(index, stays, goes));
  const differsFromPatch = ({ differsFrom = [] }: FailureDomain, { name }: FailureDomain) => ({
    differsFrom: [...new Set([...differsFrom, name])],
  });
  return {
    ...(one.name.trim() === other.name.trim()
      ? {
          question: {
            en: 'Are “{one}” (which contains {inOne}) and “{other}” (which contains {inOther}) the same {kind}?',
          },
          condition: {
            en: '“{one}” (which contains {inOne}) and “{other}” (which contains {inOther}) are not the same {kind}',
          },
        }
      : {
          question: { en: 'Are “{one}” and “{other}” the same {kind}?' },
          condition: { en: '“{one}” and “{other}” are not the same {kind}' },
        }),
    data: {
      one: one.name,
      other: other.name,
      inOne: firstOccupantName(index, one),
      inOther: firstOccupantName(index, other),
      kind: failureDomainKindNames[one.kind],
    },
    yes: [
      { en: 'They are different' },
      (draft) => {
        draft.patch('failureDomains', one.id, differsFromPatch(one, other));
        draft.patch('failureDomains', other.id, differsFromPatch(other, one));
      },
      'different',
    ],
    ...(merge && {
      no: [
        { en: 'They are the same' },
        (draft) => mergeLocations(draft, merge[0].id, merge[1].id),
        'same',
      ],
    }),
    further: () =>
      (merge ? [] : merges).map(([{ id, parent = '' }, goes]) => [
        message({ en: 'They are the same, in {name}' }, { name: nameInText(index, parent) }),
        (draft) => mergeLocations(draft, id, goes.id),
        `same-in-${parent}`,
      ]),
  };
}
