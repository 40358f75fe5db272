import { DesignDraft } from '../../design/commands/draft.ts';
import { moveHostOf, zoneIdOf } from '../../design/commands/layers/spread.ts';
import { replayDraft } from '../../design/commands/offers/offer.ts';
import { domainsOfKind } from '../../design/graph/domains.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { unbuildableOf } from '../../verdict/judge/judge.ts';
import { locationsIn } from '../../design/model/storage.ts';

/**
 * Applies the fix of each part that the provider or the installer cannot build. If a fix adds the
 * first zones, all hosts go into one of them, because the goal has only one site. A design with
 * racks but no zones gets none and keeps its warning, because its hosts must stay in their racks.
 */
export function withBuildableParts(design: Topology): Topology {
  const index = indexTopology(design);
  const draft = new DesignDraft(index);
  const hasZones = domainsOfKind(index, 'zone').length > 0;
  const mayAddZones = hasZones || locationsIn(design).length === 0;
  for (const { fix, messageId } of unbuildableOf(index))
    if (fix !== undefined && (mayAddZones || messageId !== 'zones')) replayDraft(fix)(draft);
  const [zone] = hasZones ? [] : domainsOfKind(draft.index, 'zone');
  if (zone !== undefined)
    for (const part of design.components)
      if (zoneIdOf(draft, part) === undefined) moveHostOf(draft, part, zone.id);
  return draft.index.topology;
}
