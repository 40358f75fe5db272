import { nameInLabel } from '../../graph/name-of.ts';
import { domainOfKind, indexTopology, type TopologyIndex } from '../../graph/topology-index.ts';
import { usedIds } from '../../model/ids.ts';
import { localizedTexts, message } from '../../model/message.ts';
import { newStorageId, storageNamed } from '../../model/storage.ts';
import { failureDomainSchema, type Host, type Topology } from '../../model/topology.ts';
import type { CommandDefinition } from '../definition.ts';
import { appendElement, applyPatch, parseOrRefuse } from '../support/patch-elements.ts';
import { requireHost } from '../support/require-elements.ts';

const texts = localizedTexts({
  one: 'Change the storage of {name}',
  several: 'Change the storage of {count} hosts',
});

/** Sets `storage` of hosts by its name. Adds a new storage, and removes one that has no host left. */
export const setStorage: CommandDefinition<'set-storage'> = {
  apply(topology, { hosts: ids, name: typed = '' }, edit) {
    const index = indexTopology(topology);
    const name = typed.trim();
    const moving = new Set(
      ids
        .map((id) => requireHost(index, id))
        // A file can have two arrays of one name. A host on the second one stays there.
        .filter(({ storage = '' }) => (index.domains.get(storage)?.name ?? '') !== name),
    );
    if (moving.size === 0) return topology;
    const [design, storage] = name === '' ? [topology] : withStorageNamed(topology, name);
    if ([...moving].every((host) => host.storage === storage)) return topology;
    const hosts = design.hosts.map((host) =>
      moving.has(host) ? (applyPatch(host, { storage }) as Host) : host,
    );
    return edit({ ...design, hosts }, { type: 'remove', ids: abandonedStorage(index, hosts) });
  },
  label(before, { hosts }) {
    const [only, other] = hosts;
    return only !== undefined && other === undefined
      ? message(texts.one, { name: nameInLabel(before, only) })
      : message(texts.several, { count: hosts.length });
  },
};

/** A new storage has only its name. The verdict asks for the rest where it matters. */
function withStorageNamed(topology: Topology, name: string): [design: Topology, id: string] {
  const known = storageNamed(topology.failureDomains, name);
  if (known !== undefined) return [topology, known.id];
  const id = newStorageId(name, usedIds(topology));
  const storage = parseOrRefuse(failureDomainSchema, { id, kind: 'storage', name });
  return [appendElement(topology, 'failureDomains', storage), id];
}

/** The ids of the storage that has hosts in `before`, but none among `hosts`. */
export function abandonedStorage(before: TopologyIndex, hosts: readonly Host[]): string[] {
  if (before.hostsOn.size === 0) return [];
  const used = new Set(hosts.map(({ storage }) => storage));
  return [...before.hostsOn.keys()].filter((id) => !used.has(id));
}

/** The storage for a new host in `place`: the one that the hosts of its zone use, if there is only one. */
export function storageOfNeighbours(
  index: TopologyIndex,
  place: string | undefined,
): string | undefined {
  const zone = domainOfKind(index, { failureDomain: place }, 'zone');
  const [only, other] = [...index.hostsOn].filter(([, hosts]) =>
    hosts.some((host) => domainOfKind(index, host, 'zone') === zone),
  );
  return other === undefined ? only?.[0] : undefined;
}
