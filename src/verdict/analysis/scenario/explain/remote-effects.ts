/** This file says how the loss of a location reaches hosts in other locations. */
import { cutOffZones } from '../../../../design/graph/cut-off.ts';
import { apiComponents, hostsOf } from '../../../../design/graph/domains.ts';
import { domainChain, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../../../design/model/message.ts';
import { groupBy } from '../../../../design/model/utils/group-by.ts';
import { joinWithAnd } from '../../../../design/model/wording/join-list.ts';

const texts = localizedTexts({
  unreachable:
    '{zones} {count|is|are} still running but unreachable, because {count|its only uplink goes|their only uplinks go} through {place}.',
  disks:
    '{hosts} also {count|goes|go} down, because {count|its|their} disks are on {storage} in {place}.',
});

/** Sentences about the zones that have lost their only uplink with one of `failed`. */
export function describeCutOffZones(index: TopologyIndex, failed: readonly string[]): Message[] {
  const byEnd = groupBy(cutOffZones(index, new Set(failed)), ({ through = '' }) => through);
  return Array.from(byEnd, ([end, zones]) =>
    message(texts.unreachable, {
      zones: joinWithAnd(zones.map(({ name }) => name)),
      count: zones.length,
      place: index.domains.get(end)?.name ?? '',
    }),
  );
}

/** Sentences about the hosts of the API that stop because their array is in one of `failed`. */
export function describeLostDisks(index: TopologyIndex, failed: readonly string[]): Message[] {
  if (index.hostsOn.size === 0) return [];
  const failedAround = (place: string | undefined) =>
    domainChain(index, place).find(({ id }) => failed.includes(id));
  const elsewhere = hostsOf(index, apiComponents(index)).filter(
    ({ id, failureDomain }) => !failed.includes(id) && failedAround(failureDomain) === undefined,
  );
  return [...groupBy(elsewhere, ({ storage = '' }) => storage)].flatMap(([id, hosts]) => {
    const array = index.domains.get(id);
    const place = failedAround(array?.parent);
    if (array === undefined || place === undefined) return [];
    const names = joinWithAnd(hosts.map(({ name }) => name));
    const data = { hosts: names, count: hosts.length, storage: array.name, place: place.name };
    return message(texts.disks, data);
  });
}
