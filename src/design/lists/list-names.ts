import { groupBy } from '../model/utils/group-by.ts';
import { isHostName } from '../model/network/host-name.ts';
import { ipFamily } from '../model/network/ip.ts';
import type { FailureDomain, Topology } from '../model/topology.ts';

/** Whether the row of an endpoint has a name, and not only its role or its address. */
export function isEndpointName(name: string): boolean {
  return isHostName(name.toLowerCase()) && !/^vip$/i.test(name) && ipFamily(name) === undefined;
}

/**
 * The API's DNS name, taken from an endpoint's name, as a patch for `cluster`. If there are several
 * endpoints, it must contain “api”, because another can belong to an ingress.
 */
export function apiNameInList({ endpoints }: Topology): { readonly endpoint?: string } {
  const endpoint = endpoints
    .map(({ name }) => name.toLowerCase())
    .filter((name) => isEndpointName(name) && /\.[a-z]/.test(name))
    .find((name) => endpoints.length === 1 || name.includes('api'));
  return endpoint === undefined ? {} : { endpoint };
}

const counter = /\d{1,9}|(?<=[\d_ -])[a-z]$/gi;
const numberedSeriesKey = ({ kind, parent, name }: FailureDomain): string =>
  `${kind} ${parent} ${name.replace(counter, '#')}`;
const sortKey = ({ name }: FailureDomain): string =>
  name.replace(counter, (count) => count.padStart(9, '0'));

/** Sorts series such as `R01` or `zone-a`. Other locations keep the order of the list. */
export function sortNumberedDomains(domains: readonly FailureDomain[]): FailureDomain[] {
  const sorted = domains.toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
  const series = groupBy(sorted, numberedSeriesKey);
  return domains.map((each) => series.get(numberedSeriesKey(each))?.shift() ?? each);
}
