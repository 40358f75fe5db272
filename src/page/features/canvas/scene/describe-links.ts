import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { vipMemberIds } from '../../../../design/model/schema/endpoint-traits.ts';
import type { Texts } from '../texts.ts';
import { cardNameOf } from '../../../../design/graph/name-of.ts';

/** Maximum number of names to read aloud. The rest is a count. */
const mostNames = 5;

/** Describes the links of a shape: `reached from lb-1, lb-2`. */
export function describeLinks(index: TopologyIndex, id: string, t: Texts): string[] {
  const from = index.linksFrom.get(id) ?? [];
  const to = index.linksTo.get(id) ?? [];
  const endpoint = index.endpoints.get(id);
  const ends = {
    reachedFrom: to.flatMap((link) => (link.kind === 'forwards' ? [link.from] : [])),
    forwardsTo: from.flatMap((link) => (link.kind === 'forwards' ? [link.to] : [])),
    storesIn: from.flatMap((link) => (link.kind === 'stores-in' ? [link.to] : [])),
    usedBy: to.flatMap((link) => (link.kind === 'stores-in' ? [link.from] : [])),
    heldBy: vipMemberIds(endpoint),
    mayHold: (index.vipsOf.get(id) ?? []).map((vip) => vip.id),
  };
  return (Object.keys(ends) as (keyof typeof ends)[]).flatMap((how) => {
    const ids: readonly string[] = ends[how];
    return ids.length === 0 ? [] : [t(`aria.${how}`, { names: truncatedNameList(index, ids, t) })];
  });
}

function truncatedNameList(index: TopologyIndex, ids: readonly string[], t: Texts): string {
  const names = ids.slice(0, mostNames).map((id) => cardNameOf(index, id));
  const more = ids.length - names.length;
  return [...names, ...(more > 0 ? [t('aria.more', { count: more })] : [])].join(t('aria.listed'));
}
