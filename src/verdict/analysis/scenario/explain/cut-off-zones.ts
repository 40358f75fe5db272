import { cutOffZones } from '../../../../design/graph/cut-off.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../../../design/model/message.ts';
import { groupBy } from '../../../../design/model/utils/group-by.ts';
import { joinWithAnd } from '../../../../design/model/wording/join-list.ts';

const texts = localizedTexts({
  unreachable:
    '{zones} {count|is|are} still running but unreachable, because {count|its only uplink ends|their only uplinks end} in {place}.',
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
