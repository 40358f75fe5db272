/** This file tells what a design specifies about the network between its locations. */
import { clusterPartOf } from '../../design/graph/cluster-part.ts';
import { movesByLayer2, sitesOfDevices } from '../../design/graph/device-cards.ts';
import { shareLayer2 } from '../../design/graph/segments.ts';
import { indexWithoutAssumptions } from '../../design/graph/stated.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  hostsInSubnetOf,
  isVipOnOneNetwork,
  networkSiteOf,
  sitesOfVip,
  virtualIps,
  type VirtualIp,
} from '../../design/graph/virtual-ips.ts';
import { zonesThatNeedLinks } from '../../design/graph/zone-links.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { UnknownFact } from '../../design/model/provenance/unknown-facts.ts';
import { hasDevices } from '../../design/model/schema/endpoint-traits.ts';
import type { FailureDomain } from '../../design/model/topology.ts';
import { joinWithAnd } from '../../design/model/wording/join-list.ts';
import { smallestZoneAmong } from './links-question.ts';

const texts = localizedTexts({
  vlan: 'one VLAN across {names}',
  between: 'independent links between {names}',
  from: 'independent links from {name} to {others}',
  more: { en: '{count} more', as: 'locations' },
});

/** Something that the network must provide, or else the verdict does not hold. */
export interface NetworkNeed {
  /** Worded to follow “Needs”: “one VLAN across fra and muc”. */
  readonly what: Message;
  /** The question that the design has answered. Its other answers correct the design. */
  readonly fact: UnknownFact;
}

const mostNames = 5;

function namesOf(sites: readonly FailureDomain[]) {
  const names = sites.map(({ name }) => name);
  if (names.length <= mostNames) return joinWithAnd(names);
  const shown = names.slice(0, mostNames - 1);
  return joinWithAnd([...shown, message(texts.more, { count: names.length - shown.length })]);
}

/** The needs of a design. Those that it has not specified are open questions instead. */
export function networkNeedsOf(design: TopologyIndex): readonly NetworkNeed[] {
  return [...vlanNeedsOf(clusterPartOf(indexWithoutAssumptions(design))), ...linkNeedsOf(design)];
}

/** One need for each set of locations between which an address must fail over by ARP. */
function vlanNeedsOf(index: TopologyIndex): NetworkNeed[] {
  const spans = [
    ...virtualIps(index)
      .filter((vip) => isVipOnOneNetwork(index, vip))
      .map(
        (vip) => ({ fact: 'subnet', element: vip.id, sites: sitesOnVlanOf(index, vip) }) as const,
      ),
    ...index.topology.endpoints
      .filter(hasDevices)
      .filter((each) => each.siteFailover === 'subnet' || movesByLayer2(index, each))
      .map(
        (each) =>
          ({
            fact: 'site-failover',
            element: each.id,
            sites: sitesOfDevices(index, each),
          }) as const,
      ),
  ];
  const seen = new Set<string>();
  return spans.flatMap(({ sites, ...fact }) => {
    const inOrder = index.topology.failureDomains.filter((each) => sites.includes(each));
    const key = inOrder.map(({ id }) => id).join();
    if (sites.length < 2 || seen.has(key)) return [];
    seen.add(key);
    return { fact, what: message(texts.vlan, { names: namesOf(inOrder) }) };
  });
}

/** The sites of a VIP's holders, and the others on its VLAN whose hosts are in its subnet. */
function sitesOnVlanOf(index: TopologyIndex, vip: VirtualIp): FailureDomain[] {
  const sites = sitesOfVip(index, vip);
  if (sites.length < 2) return sites;
  const others = new Set(
    hostsInSubnetOf(index, vip).flatMap((host) => networkSiteOf(index, host) ?? []),
  );
  const joined = [...others].filter((each) => shareLayer2(index, [...sites, each], vip.address));
  return [...new Set([...sites, ...joined])];
}

function linkNeedsOf(index: TopologyIndex): NetworkNeed[] {
  const zones = zonesThatNeedLinks(index);
  const stated = zones.filter(({ ownLines }) => ownLines === true);
  const open = zones.filter(({ ownLines }) => ownLines !== true);
  const site = smallestZoneAmong(index, stated);
  if (site === undefined) return [];
  const what =
    open.length > 0 && stated.length === 1
      ? message(texts.from, { name: site.name, others: namesOf(open) })
      : message(texts.between, { names: namesOf(stated) });
  return [{ fact: { fact: 'line', element: site.id }, what }];
}
