import { placeOf, type TopologyIndex } from '../../graph/topology-index.ts';
import { hasId } from '../../model/ids.ts';
import { rootsOf, type CopiedPart } from '../../model/part.ts';
import type { Topology } from '../../model/topology.ts';
import type { Command } from '../command.ts';
import { copyPart, isEmptyPart } from './copy-part.ts';
import { nearestAllowedContainer } from './paste.ts';

/** Where to put a part. */
export interface PastePlace {
  /** For components whose host is not in the part. */
  readonly host?: string | undefined;
  readonly domain?: string | undefined;
}

/**
 * Returns the edit that pastes a part into a location.
 * @param cutFrom the design before the part was cut, if the part is pasted back into it
 */
export function planPaste(
  index: TopologyIndex,
  part: CopiedPart,
  { host, domain }: PastePlace,
  cutFrom?: Topology,
): Command {
  const containers = Object.fromEntries(
    rootsOf(part).map((id) => [id, containerFor(index, part, id, domain) ?? null]),
  );
  const onto = host === undefined ? {} : { host };
  return { type: 'paste', verb: 'paste', part, containers, ...onto, cutFrom };
}

/**
 * Returns the edit that duplicates the selection in the same container. Undefined if nothing can be
 * copied.
 */
export function planDuplicate(
  index: TopologyIndex,
  selection: Iterable<string>,
): Command | undefined {
  const part = copyPart(index, selection);
  if (isEmptyPart(part)) return undefined;
  const containers = Object.fromEntries(
    rootsOf(part).map((id) => [id, placeOf(index, id) ?? null]),
  );
  return { type: 'paste', verb: 'duplicate', part, containers };
}

/** Returns the edit that adds a copy of a host or domain to a container. */
export function planCopy(index: TopologyIndex, id: string, container: string | undefined): Command {
  return {
    type: 'paste',
    verb: 'duplicate',
    part: copyPart(index, [id]),
    containers: { [id]: container ?? null },
  };
}

/** Returns the top-level shapes that a paste has added: new ones in no new container. */
export function pastedRoots(before: Topology, after: Topology): readonly string[] {
  const isNew = ({ id }: { readonly id: string }): boolean => !hasId(before, id);
  const stands = (container: string | undefined): boolean =>
    container === undefined || hasId(before, container);
  return [
    ...after.failureDomains.filter((each) => isNew(each) && stands(each.parent)),
    ...after.hosts.filter((each) => isNew(each) && stands(each.failureDomain)),
    ...after.endpoints.filter(isNew),
    ...after.components.filter((each) => isNew(each) && stands(each.host)),
  ].map(({ id }) => id);
}

function containerFor(
  index: TopologyIndex,
  part: CopiedPart,
  id: string,
  domain: string | undefined,
): string | undefined {
  const { failureDomains, endpoints } = part.topology;
  if (endpoints.some((each) => each.id === id)) return undefined;
  const root = failureDomains.find((each) => each.id === id);
  return root === undefined ? domain : nearestAllowedContainer(index, root.kind, domain);
}
