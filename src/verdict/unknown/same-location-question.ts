import { mergeLocations } from '../../design/commands/layers/merge-locations.ts';
import { domainChain, hostsBelow, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { devicesOf } from '../../design/model/devices.ts';
import { groupBy } from '../../design/model/group-by.ts';
import { failureDomainKindNames } from '../../design/model/kind-names.ts';
import { spellingsOf } from '../../design/model/location-name.ts';
import { memoizeWeak } from '../../design/model/memoize.ts';
import type { FailureDomain } from '../../design/model/topology.ts';
import type { UnknownFact } from '../../design/model/unknown.ts';
import { apiComponents, hostsOf } from '../../design/graph/domains.ts';
import { locationsOf } from '../../design/model/outside-balancer.ts';
import type { CommonLoss, Definition } from './definition.ts';

const spellings = memoizeWeak(({ name }: FailureDomain) => spellingsOf(name));

/** For each location that matters to the API, the others that may be the same one. */
function namesakesIn(index: TopologyIndex): ReadonlyMap<FailureDomain, Set<FailureDomain>> {
  const used = [
    ...hostsOf(index, apiComponents(index)).map((host) => host.failureDomain),
    ...index.topology.endpoints.flatMap(locationsOf),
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
        if (!mayBeOne(index, one, other)) continue;
        found.get(one)?.add(other);
        found.get(other)?.add(one);
      }
    }
  }
  return found;
}

function mayBeOne(index: TopologyIndex, one: FailureDomain, other: FailureDomain): boolean {
  if (one === other || one.kind !== other.kind) return false;
  // Each names the other, so the answer ends when either is renamed.
  if (one.differsFrom?.includes(other.name) && other.differsFrom?.includes(one.name)) return false;
  // Each zone can have its own rack-1.
  return isWhere(index, one, other) || isWhere(index, other, one);
}

/** Whether a location is inside all that the other one is inside. */
function isWhere(index: TopologyIndex, one: FailureDomain, { parent }: FailureDomain): boolean {
  return parent === undefined || domainChain(index, one.parent).some(({ id }) => id === parent);
}

/** Two of each set of namesakes. A third one is asked about next. */
const doubtfulPairs = memoizeWeak((index: TopologyIndex) => {
  const namesakes = namesakesIn(index);
  const seen = new Set<FailureDomain>();
  return [...namesakes].flatMap(([one, [other]]) => {
    if (other === undefined || seen.has(one)) return [];
    const all = new Set([one]);
    // Iterating a set also visits what the loop adds.
    for (const each of all) {
      seen.add(each);
      for (const next of namesakes.get(each) ?? []) all.add(next);
    }
    return [{ one, other, elements: [...all] }];
  });
});

export function doubtfulLocations(index: TopologyIndex): readonly CommonLoss[] {
  return doubtfulPairs(index).map(({ other, elements }) => ({
    fact: { fact: 'same-location', element: other.id },
    elements,
  }));
}

/** All locations of a question, if one of them is among these locations or inside them. */
export function namesakesOf(
  index: TopologyIndex,
  { element }: UnknownFact,
  locations: readonly string[],
): readonly string[] {
  const pair = doubtfulPairs(index).find(({ other }) => other.id === element);
  const ids = pair?.elements.map(({ id }) => id) ?? [];
  const around = ids.flatMap((id) => domainChain(index, id));
  return around.some(({ id }) => locations.includes(id)) ? ids : [];
}

/** The name of something in a location, which tells it from another one of the same name. */
function occupantOf(index: TopologyIndex, domain: FailureDomain): string {
  const { endpoints } = index.topology;
  const isInside = (id: string | undefined): boolean => domainChain(index, id).includes(domain);
  const occupant =
    hostsBelow(index, domain.id)[0] ??
    endpoints.flatMap(devicesOf).find(({ failureDomain }) => isInside(failureDomain)) ??
    endpoints.find((each) => locationsOf(each).some(isInside));
  return occupant?.name ?? domain.id;
}

/** Whether two locations with nearly the same name are one. */
export function sameLocationQuestion(
  index: TopologyIndex,
  { element }: UnknownFact,
): Definition | undefined {
  const pair = doubtfulPairs(index).find(({ other }) => other.id === element);
  if (pair === undefined) return undefined;
  const { one, other } = pair;
  const [stays, goes] = isWhere(index, one, other) ? [one, other] : [other, one];
  const differing = ({ differsFrom = [] }: FailureDomain, { name }: FailureDomain) => ({
    differsFrom: [...new Set([...differsFrom, name])],
  });
  return {
    ...(one.name.trim() === other.name.trim()
      ? {
          question: {
            en: 'Are “{one}” with {inOne} and “{other}” with {inOther} the same {kind}?',
          },
          condition: {
            en: '“{one}” with {inOne} and “{other}” with {inOther} are not the same {kind}',
          },
        }
      : {
          question: { en: 'Are “{one}” and “{other}” the same {kind}?' },
          condition: { en: '“{one}” and “{other}” are not the same {kind}' },
        }),
    data: {
      one: one.name,
      other: other.name,
      inOne: occupantOf(index, one),
      inOther: occupantOf(index, other),
      kind: failureDomainKindNames[one.kind],
    },
    yes: [
      { en: 'They are different' },
      (draft) => {
        draft.patch('failureDomains', one.id, differing(one, other));
        draft.patch('failureDomains', other.id, differing(other, one));
      },
      'different',
    ],
    no: [{ en: 'They are the same' }, (draft) => mergeLocations(draft, stays.id, goes.id), 'same'],
  };
}
