/** The analysis fails one location at a time. These requirements ask that they really fail so. */
import { domainsOfKind } from '../design/graph/domains.ts';
import { domainChain, type TopologyIndex } from '../design/graph/topology-index.ts';
import { localizedTexts, message, type Localized, type Message } from '../design/model/message.ts';
import { isLikelyInCloud } from '../design/model/network/environment.ts';
import { failureDomainKinds } from '../design/model/schema/places.ts';
import type { FailureDomain, LocationKind } from '../design/model/topology.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import { failureDomainKindNames } from '../design/model/wording/kind-names.ts';
import { pictureName } from '../picture/drawn/names.ts';
import { computeTolerance } from '../verdict/analysis/compute-tolerance.ts';
import { elementsOfKind } from '../verdict/analysis/elements.ts';
import { failureModelOf } from '../verdict/analysis/structure/failure-model.ts';
import { withLikelyAnswers } from '../verdict/statement/likely-answers.ts';
import { namesAsRanges } from './host-sets.ts';

const texts = localizedTexts({
  regions: 'The regions {names} must not fail together.',
  zones: 'The zones {names} must not fail together. Each needs its own power and cooling.',
  cloudZones: '{names} must be different availability zones at the cloud provider.',
  racks: 'The racks {names} must not fail together. Do not power a host from another rack.',
  hypervisors: 'The hypervisors {names} must be separate physical servers.',
  power:
    'The power domains {names} must not fail together. Do not feed one from another, and do not run two of them through the same UPS or circuit breaker.',
  regionLinks: { en: 'the regions {names}', as: 'independent uplinks' },
  rackLinks: { en: 'the racks {names}', as: 'independent uplinks' },
  switches: { en: 'the switches {names}', as: 'independent uplinks' },
  uplinks:
    'Give {locations} independent uplinks, so that if one of them goes down, the others can still reach each other and the API clients. None of them may have its only uplink through one of the others.',
  alone:
    'Only the hosts listed for {name} under “Machines” may depend on this {kind}. The cluster’s other hosts must not.',
});

/** What makes the locations of one kind independent. At least one team is asked. */
type Independence =
  | { readonly machines: Localized; readonly network?: Localized | false }
  | { readonly machines?: undefined; readonly network: Localized };

const independence: Readonly<Record<LocationKind, (index: TopologyIndex) => Independence>> = {
  region: (index) => ({
    machines: texts.regions,
    network:
      !isLikelyInCloud(index.topology) &&
      domainsOfKind(index, 'zone').length === 0 &&
      texts.regionLinks,
  }),
  // The links between zones are a condition of their own.
  zone: ({ topology }) => ({
    machines: isLikelyInCloud(topology) ? texts.cloudZones : texts.zones,
  }),
  rack: () => ({ machines: texts.racks, network: texts.rackLinks }),
  hypervisor: () => ({ machines: texts.hypervisors }),
  power: () => ({ machines: texts.power }),
  switch: () => ({ network: texts.switches }),
};

/** What `team` must ensure for each kind of location that the verdict counts. */
export function locationRequirements(index: TopologyIndex, team: keyof Independence): Message[] {
  return failureDomainKinds.flatMap((kind) => {
    const names = countedLocations(index, kind).map(pictureName);
    const asked = independence[kind](index);
    const text = asked[team];
    if (!text || names[0] === undefined) return [];
    if (names.length === 1) {
      const isSurvived = computeTolerance(withLikelyAnswers(index)).tolerates[kind]?.tolerated;
      const isFirstTeam = team === 'machines' || asked.machines === undefined;
      return isSurvived && isFirstTeam
        ? message(texts.alone, { name: names[0], kind: failureDomainKindNames[kind] })
        : [];
    }
    const named = message(text, { names: joinWithAnd(namesAsRanges(names)) });
    return team === 'network' ? message(texts.uplinks, { locations: named }) : named;
  });
}

/** The locations whose loss the analysis tries, but not a rack that is drawn inside another. */
function countedLocations(index: TopologyIndex, kind: LocationKind): FailureDomain[] {
  return elementsOfKind(failureModelOf(index), kind)
    .flatMap((id) => index.domains.get(id) ?? [])
    .filter(({ parent }) => domainChain(index, parent).every((outer) => outer.kind !== kind));
}
