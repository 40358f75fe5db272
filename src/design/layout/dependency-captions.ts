import { plainText } from '../../format/text.ts';
import { mainLocationKind } from '../graph/domains.ts';
import { domainOfKind, type TopologyIndex } from '../graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../model/message.ts';
import { groupBy } from '../model/utils/group-by.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';

const texts = localizedTexts({ storage: 'storage {name}', line: 'via {name}' });

/** What a location or host needs that no frame shows: a storage, or the zone in which its only line ends. */
export interface DependencyCaption {
  readonly kind: keyof typeof texts;
  /** The element to open: the storage, or the zone that has the line. */
  readonly id: string;
  readonly name: string;
}

const none: readonly DependencyCaption[] = [];

const captionsByOwner = memoizeWeak((index: TopologyIndex) => {
  const kind = mainLocationKind(index);
  const all = index.topology.failureDomains.flatMap(
    (domain): (DependencyCaption & { owner: string })[] => {
      const { id, name } = domain;
      const end = index.domains.get(domain.through ?? '');
      if (end !== undefined) return [{ owner: id, kind: 'line', id, name: plainText(end.name) }];
      const owners = index.hostsOn
        .get(id)
        ?.map((host) => (domainOfKind(index, host, kind) ?? host).id);
      if (owners === undefined) return [];
      const home = domainOfKind(index, { failureDomain: domain.parent }, kind);
      // A location that only uses the array also says where the array is.
      return [...new Set(owners)].map((owner) => ({
        owner,
        kind: 'storage',
        id,
        name: plainText(home === undefined || home.id === owner ? name : `${name} (${home.name})`),
      }));
    },
  );
  return groupBy(all, ({ owner }) => owner);
});

/**
 * The captions of a location or host. A storage is named on the main locations of its hosts, and on
 * each host that is in none.
 */
export function dependencyCaptionsOf(
  index: TopologyIndex,
  id: string,
): readonly DependencyCaption[] {
  return captionsByOwner(index).get(id) ?? none;
}

export function captionMessage({ kind, name }: DependencyCaption): Message {
  return message(texts[kind], { name });
}
