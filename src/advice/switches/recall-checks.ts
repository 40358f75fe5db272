import type { DesignDraft } from '../../design/commands/draft.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  factPropertiesAsJson,
  listedUnknownFacts,
} from '../../design/model/provenance/unknown-facts.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import { isEdited, presentIdsOf, type Departure } from './departure.ts';

/**
 * Gives back the waivers and open questions that only switches have removed. A question returns with
 * the assumed value that it is about, which would otherwise pass for the user's. For example, a waiver
 * for lb-1 leaves with that host, and returns with it.
 * @param isWanted selects the elements whose entries return. The design as a whole has the id `''`.
 */
export function recallChecks(
  draft: DesignDraft,
  departure: Departure,
  isWanted: (id: string) => boolean = () => true,
): void {
  const [was, is] = [departure.left.topology, draft.index.topology];
  const ids = presentIdsOf(departure, draft.index);
  const returning = <Entry extends { readonly element?: string | undefined }>(
    listOf: (index: TopologyIndex) => readonly Entry[],
    fits: (old: Entry, now: Entry) => boolean = () => true,
  ): Entry[] => {
    const has = (index: TopologyIndex, entry: Entry): boolean =>
      listOf(index).some((each) => each === entry || sameValue(each, entry));
    return listOf(departure.left).flatMap((old) => {
      const element = old.element && ids.get(old.element);
      const now = { ...old, ...(element && { element }) };
      const isThere =
        (old.element === undefined || element !== undefined) && isWanted(element ?? '');
      const isMissing = isThere && !has(draft.index, now) && fits(old, now);
      return isMissing && !isEdited(departure, (each) => has(each, old)) ? [now] : [];
    });
  };
  const waivers = returning(({ topology }) => topology.checks.waivers);
  const unknown = returning(
    ({ topology }) => listedUnknownFacts(topology),
    (old, now) => factPropertiesAsJson(was, old) === factPropertiesAsJson(is, now),
  );
  if (waivers.length + unknown.length === 0) return;
  const patch = {
    waivers: [...is.checks.waivers, ...waivers],
    ...(unknown.length > 0 && { unknown: [...(is.checks.unknown ?? []), ...unknown] }),
  };
  draft.run({ type: 'update-settings', part: 'checks', patch });
}
