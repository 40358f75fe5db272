import type { TopologyIndex } from '../design/graph/topology-index.ts';
import type { Language } from '../design/model/message.ts';
import { serviceNameIn, servicesOf, type Service } from '../design/services/services.ts';
import { plainText } from '../format/text.ts';

/** What pictures and diagrams may know of a service. It has no address that comes from a setting. */
export interface ShownService extends Pick<Service, 'id' | 'kind' | 'hosts' | 'links'> {
  readonly name: string;
  /** The addresses that the user typed for it. Empty if addresses are hidden. */
  readonly addresses: readonly string[];
}

/**
 * The services of a design, for a drawing.
 * @param index from `shownDesign`, and with full host names, by which settings find their hosts
 */
export function shownServices(
  index: TopologyIndex,
  language: Language,
  hasAddresses: boolean,
): readonly ShownService[] {
  return servicesOf(index).map((service) => ({
    id: service.id,
    kind: service.kind,
    hosts: service.hosts,
    links: service.links,
    name: plainText(serviceNameIn(service, language)),
    addresses: hasAddresses ? service.addresses.map((each) => plainText(each)).filter(Boolean) : [],
  }));
}

const mostAddresses = 4;

/** A line for each of the first addresses, and `…` for the rest. */
export const addressLines = (addresses: readonly string[]): readonly string[] =>
  addresses.length > mostAddresses ? [...addresses.slice(0, mostAddresses - 1), '…'] : addresses;
