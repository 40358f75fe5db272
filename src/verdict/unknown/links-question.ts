import { clusterPartOf } from '../../design/graph/cluster-part.ts';
import type { DesignDraft } from '../../design/commands/draft.ts';
import { allHostsInDomain, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { zonesThatNeedLinks } from '../../design/graph/zone-links.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import type { UnknownFact } from '../../design/model/provenance/unknown-facts.ts';
import type { FailureDomain } from '../../design/model/topology.ts';
import { joinWithAnd } from '../../design/model/wording/join-list.ts';
import type { Definition, FurtherAnswer } from './definition.ts';

const texts = localizedTexts({
  nameOfOne: 'links of {names}',
  name: 'links between {names}',
  ofAll:
    'Do {names} have independent links, so that if one of these zones goes down, the others can still reach each other?',
  ofSome: 'Do {names} have direct links to each other that do not pass through another zone?',
  ofOne:
    'Does {names} have independent links to {others}, so that it can reach each of them without passing through another zone?',
  between: 'there are independent links between {names}',
  direct: 'there are direct links between {names}',
  fromOne: '{names} has independent links to {others}',
  independent: 'Independent links',
  linked: 'Linked directly',
  through: '{site} is linked only through {name}',
});

const namesOf = (zones: readonly FailureDomain[]) => joinWithAnd(zones.map(({ name }) => name));

/** The zone that most likely has a single uplink: the one with the fewest hosts, or the last of those. */
export function smallestZoneAmong(
  index: TopologyIndex,
  zones: readonly FailureDomain[],
): FailureDomain | undefined {
  const sizeOf = ({ id }: FailureDomain): number =>
    allHostsInDomain(clusterPartOf(index), id).length;
  return zones.toSorted((a, b) => sizeOf(b) - sizeOf(a)).at(-1);
}

const openZonesOf = (index: TopologyIndex): readonly FailureDomain[] =>
  zonesThatNeedLinks(index).filter(({ ownLines }) => ownLines !== true);

/** One fact for all zones whose links the design does not specify. */
export function unknownLinks(index: TopologyIndex): readonly UnknownFact[] {
  const site = smallestZoneAmong(index, openZonesOf(index));
  return site === undefined ? [] : [{ fact: 'line', element: site.id }];
}

/** With more zones, only the zone of the fact is offered as having a single uplink. */
const mostZones = 4;

/** How many zones are offered as the other end of an uplink. The inspector offers all of them. */
const mostEnds = 7;

/**
 * Asks whether the zones have independent links. The other answers also apply if the design already
 * says so, because they correct that.
 */
export function linksQuestion(
  index: TopologyIndex,
  { element }: UnknownFact,
): Definition | undefined {
  const zones = zonesThatNeedLinks(index);
  const site = zones.find(({ id }) => id === element);
  if (site === undefined) return undefined;
  const open = openZonesOf(index);
  const asked = open.length === 0 ? zones : open;
  const others = zones.filter((each) => !asked.includes(each));
  const [question, condition, label] =
    others.length === 0
      ? [texts.ofAll, texts.between, texts.independent]
      : asked.length === 1
        ? [texts.ofOne, texts.fromOne, texts.independent]
        : [texts.ofSome, texts.direct, texts.linked];
  const setIndependent = (draft: DesignDraft): void => {
    for (const { id } of open) draft.patch('failureDomains', id, { ownLines: true });
  };
  const uplinksOf = (from: FailureDomain): FurtherAnswer[] =>
    zones
      .filter((to) => to !== from)
      .slice(0, mostEnds)
      .map(({ id, name }) => [
        message(texts.through, { site: from.name, name }),
        (draft) => draft.patch('failureDomains', from.id, { through: id }),
        id,
        from.id,
      ]);
  const sites = zones.length > mostZones ? [] : asked.filter((each) => each !== site);
  return {
    name: asked.length === 1 ? texts.nameOfOne : texts.name,
    question,
    condition,
    data: { names: namesOf(asked), others: others.length === 0 ? '' : namesOf(others) },
    yes: [label, setIndependent],
    further: () => [site, ...sites].flatMap(uplinksOf),
  };
}
