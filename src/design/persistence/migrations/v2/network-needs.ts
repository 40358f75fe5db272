import { templateSegment } from '../../../model/schema/places.ts';
import { isRecord, type Fields } from '../../../model/utils/is-record.ts';
import { listIn } from '../raw-values.ts';

/**
 * Moves what a v2 design implied about its network to `segment` and `ownLines` of its zones.
 *
 * - A template's VLAN was a stretched placeholder subnet, which counted until the first real address.
 * - A template's links were implied, and so were those of all other zones once one had `ownLines`.
 */
export function withNetworkNeedsOnZones(document: Fields): Fields {
  const { network, checks, failureDomains } = document;
  const placeholders = new Set(isRecord(checks) ? listIn(checks['examples']) : []);
  const subnets = isRecord(network) ? listIn(network['hostSubnets']) : [];
  const isPlaceholder = (subnet: unknown): subnet is Fields =>
    isRecord(subnet) && placeholders.has(subnet['cidr']);
  const isTemplateVlan = (subnet: unknown): subnet is Fields =>
    isPlaceholder(subnet) && subnet['stretched'] === true;
  const locations = listIn(failureDomains).filter(isRecord);
  const zones = locations.filter(({ kind }) => kind === 'zone');
  const isSketch = nodeAddressesIn(document).every((each) => placeholders.has(each));
  const hasVlan = isSketch && subnets.some(isTemplateVlan);
  const hasTemplateNetwork = subnets.some((each) =>
    isPlaceholder(each) ? isSketch : isFirstVlan(each),
  );
  const isTemplate =
    hasVlan || (hasTemplateNetwork && zones.some(({ id }) => templateZone.test(String(id))));
  const hasLinks = (isTemplate && zones.length > 1) || zones.some(({ ownLines }) => ownLines);
  const sites = hasVlan ? sitesAmong(locations) : [];
  const segment = locations.find((each) => each['segment'])?.['segment'] ?? templateSegment;
  const withNeeds = (location: unknown): unknown => {
    if (!isRecord(location)) return location;
    const added = {
      ...(sites.includes(location) && !location['segment'] && { segment }),
      ...(hasLinks && zones.includes(location) && isLinkOpen(location) && { ownLines: true }),
    };
    return Object.keys(added).length === 0 ? location : { ...location, ...added };
  };
  const hostSubnets = subnets.map((each) =>
    isTemplateVlan(each) ? { ...each, stretched: false } : each,
  );
  return {
    ...document,
    ...((hasLinks || sites.length > 0) && {
      failureDomains: listIn(failureDomains).map(withNeeds),
    }),
    ...(isRecord(network) &&
      subnets.some(isTemplateVlan) && { network: { ...network, hostSubnets } }),
  };
}

/** The ID of a zone in a template or a found design. A zone that the user draws gets a number. */
const templateZone = /^zone-[a-z]$/;

/** The VLAN of the templates from before Quorate marked its placeholders. */
const isFirstVlan = (subnet: unknown): boolean =>
  isRecord(subnet) && subnet['cidr'] === '10.0.0.0/24' && subnet['stretched'] === true;

const isLinkOpen = ({ through, ownLines }: Fields): boolean =>
  through === undefined && ownLines === undefined;

/** The addresses of the hosts and VIPs. */
function nodeAddressesIn({ hosts, endpoints }: Fields): unknown[] {
  const vips = listIn(endpoints)
    .filter(isRecord)
    .filter(({ kind }) => kind === 'vip' || kind === 'kube-vip');
  return [
    ...listIn(hosts).flatMap((host) => (isRecord(host) ? listIn(host['addresses']) : [])),
    ...vips.map(({ address }) => address),
  ].filter(Boolean);
}

/** The locations between which a VIP would have to fail over: the zones, or else regions or racks. */
function sitesAmong(locations: readonly Fields[]): readonly Fields[] {
  const byKind = ['zone', 'region', 'rack'].map((kind) =>
    locations.filter((each) => each['kind'] === kind),
  );
  return byKind.find(({ length }) => length > 1) ?? [];
}
