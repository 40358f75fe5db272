import { parentElementIdOf, type TopologyIndex } from '../../graph/topology-index.ts';
import { devicesIn, deviceIdOf } from '../../model/load-balancing/devices.ts';
import { hasId } from '../../model/ids.ts';
import { message } from '../../model/message.ts';
import { copiedTopLevelIds, type CopiedPart } from '../../model/copied-part.ts';
import type { Topology } from '../../model/topology.ts';
import type { Command } from '../command.ts';
import { copySelectedElements, isEmptyCopy } from './copy-part.ts';
import { nearestAllowedContainer } from './paste.ts';
import { locationsIn } from '../../model/storage.ts';

/** Where to paste a copied selection. */
export interface PastePlace {
  /** The host that receives components that were copied without their host. */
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
    copiedTopLevelIds(part).map((id) => [id, pasteContainerFor(index, part, id, domain) ?? null]),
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
  const ids = [...selection];
  const part = copySelectedElements(index, ids);
  const containers = Object.fromEntries(
    copiedTopLevelIds(part).map((id) => [id, parentElementIdOf(index, id) ?? null]),
  );
  const devices = devicesIn(index.topology);
  return withDeviceCopies(
    index.topology,
    isEmptyCopy(part) ? undefined : { type: 'paste', verb: 'duplicate', part, containers },
    new Map(ids.map((id) => [id, devices.get(deviceIdOf(id) ?? '')?.failureDomain])),
  );
}

/**
 * Extends the duplicate edit `others` with an `add-device` for each selected device. A `CopiedPart`
 * cannot contain a device without its endpoint.
 * @param places all shapes that are duplicated, with the location of their copy
 */
export function withDeviceCopies(
  topology: Topology,
  others: Command | undefined,
  places: ReadonlyMap<string, string | undefined>,
): Command | undefined {
  const copies = [...places].flatMap(([id, failureDomain]): Command[] => {
    const endpoint = devicesIn(topology).get(deviceIdOf(id) ?? '')?.endpoint.id;
    // Skip a device whose endpoint is duplicated too, because that copy includes its devices.
    if (endpoint === undefined || places.has(endpoint)) return [];
    return [
      { type: 'add-device', endpoint, ...(failureDomain !== undefined && { failureDomain }) },
    ];
  });
  const commands = others === undefined ? copies : [others, ...copies];
  if (commands.length < 2) return commands[0];
  const label = message({ en: 'Duplicate {count} elements' }, { count: places.size });
  return { type: 'batch', label, commands };
}

/** Returns the edit that adds a copy of a host or domain to a container. */
export function planCopy(index: TopologyIndex, id: string, container: string | undefined): Command {
  return {
    type: 'paste',
    verb: 'duplicate',
    part: copySelectedElements(index, [id]),
    containers: { [id]: container ?? null },
  };
}

/** Returns the ids of the shapes that a paste added, without those inside another added shape. */
export function pastedTopLevelIds(before: Topology, after: Topology): readonly string[] {
  // This runs on every undo, so it first compares ids at the same list position, which avoids most
  // searches.
  const isNew =
    (earlier: readonly { readonly id: string }[]) =>
    ({ id }: { readonly id: string }, at: number): boolean =>
      earlier[at]?.id !== id && !hasId(before, id);
  const existedBefore = (container: string | undefined): boolean =>
    container === undefined || hasId(before, container);
  const hadDevices = (endpoint: string): boolean =>
    before.endpoints.some(({ id, kind }) => id === endpoint && kind === 'external-lb');
  return [
    ...locationsIn(after)
      .filter(isNew(locationsIn(before)))
      .filter((each) => existedBefore(each.parent)),
    ...after.hosts.filter(isNew(before.hosts)).filter((each) => existedBefore(each.failureDomain)),
    ...after.endpoints.filter(isNew(before.endpoints)),
    ...[...devicesIn(after).values()].filter(
      (each) => !hasId(before, each.id) && hadDevices(each.endpoint.id),
    ),
    ...after.components.filter(isNew(before.components)).filter((each) => existedBefore(each.host)),
  ].map(({ id }) => id);
}

function pasteContainerFor(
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
