import type { DesignDraft } from '../../design/commands/draft.ts';
import { placeFields } from '../../design/lists/words.ts';
import { domainChain, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { isSameLocation, locationKey } from '../../design/model/wording/location-name.ts';
import type { Host } from '../../design/model/topology.ts';

export type PlaceKind = (typeof placeFields)[number];

export interface OpenCell {
  readonly host: Host;
  readonly column: string;
  readonly cell: string;
}

export const hostLocationOfKind = (index: TopologyIndex, host: Host, kind: string) =>
  domainChain(index, host.failureDomain).find((each) => each.kind === kind);

/**
 * Puts each host into the location that its cell names, keeping its outer and inner locations.
 * Refuses the draft if a host is already in another location of this kind.
 */
export function placeHostsByCells(
  draft: DesignDraft,
  kind: PlaceKind,
  cells: readonly Omit<OpenCell, 'column'>[],
): void {
  const outerKinds: readonly string[] = placeFields.slice(0, placeFields.indexOf(kind));
  const alike = groupBy(
    cells,
    ({ host, cell }) => `${draft.index.hosts.get(host.id)?.failureDomain} ${locationKey(cell)}`,
  );
  for (const group of alike.values()) {
    const [{ host, cell: name }] = group;
    const { index } = draft;
    const chain = domainChain(index, index.hosts.get(host.id)?.failureDomain);
    if (chain.some((each) => each.kind === kind && !isSameLocation(each.name, name)))
      draft.refuse();
    if (chain.some((each) => each.kind === kind)) continue;
    const parent = chain.find((each) => outerKinds.includes(each.kind))?.id;
    const id =
      index.topology.failureDomains.find(
        (each) => each.kind === kind && each.parent === parent && isSameLocation(each.name, name),
      )?.id ?? draft.create({ type: 'add-failure-domain', kind, name, ...(parent && { parent }) });
    const inner = chain.find((each) => each.parent === parent);
    if (inner) draft.run({ type: 'move-failure-domain', domain: inner.id, parent: id });
    else
      for (const each of group)
        draft.run({ type: 'move-host', host: each.host.id, failureDomain: id });
  }
}
