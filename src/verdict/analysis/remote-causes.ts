import { domainsLostWith, hostsLostWith } from '../../design/graph/lost-with.ts';
import { domainChain, type TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  joinMessagesWith,
  localizedTexts,
  message,
  type Message,
} from '../../design/model/message.ts';
import type { FailureDomain, Host } from '../../design/model/topology.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { joinWithAnd } from '../../design/model/wording/join-list.ts';
import { failureModelOf } from './structure/failure-model.ts';
import { StructureFunction } from './structure/structure-function.ts';

const texts = localizedTexts({
  disks: '{hosts} {count|has its|have their} disks on {storage} in {place}',
  uplink: 'the only {count|uplink|uplinks} from {zones} {count|goes|go} through {place}',
  both: { en: '{one}, and {next}', as: 'causes' },
});

/** What makes the loss of a location fatal, although the API could do without the hosts in it. */
export interface RemoteCauses {
  /** The hosts in other locations whose disks are lost with it. */
  readonly hosts: readonly Host[];
  /** The zones whose only uplink ends in it. */
  readonly zones: readonly FailureDomain[];
}

/**
 * Finds the arrays or uplinks because of which the API does not survive the loss of `lost`. It names
 * both kinds only if neither explains the loss alone. Undefined if the loss is fatal without them.
 */
export function remoteCausesOf(index: TopologyIndex, lost: string): RemoteCauses | undefined {
  if (index.domainsBehind.size === 0 || (index.domains.get(lost)?.kind ?? 'storage') === 'storage')
    return undefined;
  const { units, structure } = failureModelOf(index);
  const isInside = (place?: string): boolean =>
    domainChain(index, place).some(({ id }) => id === lost);
  const places = [...domainsLostWith(index, lost)];
  const hosts = hostsLostWith(index, lost).filter(({ id }) => units.matters.has(id));
  const fn = new StructureFunction(structure);
  const survivesLossOf = (domains: readonly string[], isLost: (host: Host) => boolean): boolean => {
    fn.reset();
    fn.fail(
      units.unitsPlacedIn(
        domains,
        hosts.filter(isLost).map(({ id }) => id),
      ),
    );
    fn.run();
    return fn.survives;
  };
  const inside = places.filter(isInside);
  if (!survivesLossOf(inside, (host) => isInside(host.failureDomain))) return undefined;
  const isInLostPlace = ({ failureDomain = '' }: Host): boolean => places.includes(failureDomain);
  const inDesignOrder = (isCause: (host: Host) => boolean): Host[] =>
    index.topology.hosts.filter((host) => hosts.includes(host) && isCause(host));
  if (survivesLossOf(places, isInLostPlace)) {
    const remote = inDesignOrder((host) => !isInLostPlace(host));
    return remote.length > 0 ? { hosts: remote, zones: [] } : undefined;
  }
  const zones = index.topology.failureDomains.filter(
    ({ id, through }) => units.matters.has(id) && isInside(through) && !isInside(id),
  );
  const isOnlyUplink = survivesLossOf(
    inside,
    (host) => isInside(host.failureDomain) || isInside(host.storage),
  );
  const remote = inDesignOrder((host) => !isInside(host.failureDomain) && isInside(host.storage));
  return { hosts: isOnlyUplink ? [] : remote, zones };
}

/** A clause such as “cp-2 has its disks on san-1 in Room A”. */
export function describeRemoteCauses(index: TopologyIndex, causes: RemoteCauses): Message {
  const nameOf = (id = ''): string => index.domains.get(id)?.name ?? '';
  const namesOf = (all: readonly { readonly name: string }[]): Message =>
    joinWithAnd(all.map(({ name }) => name));
  const arrays = groupBy(causes.hosts, ({ storage = '' }) => storage);
  const ends = groupBy(causes.zones, ({ through = '' }) => through);
  return joinMessagesWith(texts.both, [
    ...Array.from(arrays, ([id, hosts]) =>
      message(texts.disks, {
        hosts: namesOf(hosts),
        count: hosts.length,
        storage: nameOf(id),
        place: nameOf(index.domains.get(id)?.parent),
      }),
    ),
    ...Array.from(ends, ([id, zones]) =>
      message(texts.uplink, { zones: namesOf(zones), count: zones.length, place: nameOf(id) }),
    ),
  ]);
}
