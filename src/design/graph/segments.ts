/** This file tells which locations share a layer-2 network, over which an address moves by ARP. */
import type { FailureDomain } from '../model/topology.ts';
import { domainChain, type TopologyIndex } from './topology-index.ts';

/** The `segment` of a location, or else of the nearest one around it. Undefined if it is unknown. */
export function segmentAt(index: TopologyIndex, place: string | undefined): string | undefined {
  return domainChain(index, place)
    .map(({ segment = '' }) => segment.trim())
    .find((each) => each !== '');
}

/** Whether all `sites` are on one segment. Undefined if that depends on a site without `segment`. */
export function areOnOneSegment(
  index: TopologyIndex,
  sites: readonly FailureDomain[],
): boolean | undefined {
  const segments = new Set(sites.map(({ id }) => segmentAt(index, id)));
  const isOpen = segments.delete(undefined) || segments.size === 0;
  if (segments.size > 1) return false;
  return isOpen ? undefined : true;
}
