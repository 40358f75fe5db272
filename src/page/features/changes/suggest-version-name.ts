import { describeDiff } from '../../../design/diff/describe-diff.ts';
import { diffSummary, changeNames } from '../../../design/diff/diff-summary.ts';
import { diffTopologies } from '../../../design/diff/diff-topologies.ts';
import { colon, inLanguage, renderOnPage, type Language } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';

/** Maximum length, to fit one line of the list. */
const longest = 80;

/**
 * Names a version after its changes: a single change by its title, several by their number. Empty
 * if nothing changed.
 */
export function suggestVersionName(before: Topology, now: Topology, language: Language): string {
  const diff = diffTopologies(before, now);
  const told = describeDiff(diff, before, now);
  // Ignore links, which change together with the elements that they connect.
  const worth = told.filter(({ group }) => group !== 'links');
  const [only] = worth.length > 0 ? worth : told;
  if (only === undefined && diff.drawnElsewhere.length === 0) return '';
  const name =
    only !== undefined && worth.length <= 1
      ? `${inLanguage(changeNames[only.change], language)}${inLanguage(colon, language)}${renderOnPage(only.title, language)}`
      : renderOnPage(
          diffSummary(worth, only === undefined ? diff.drawnElsewhere.length : 0),
          language,
        );
  const characters = [...name];
  return characters.length <= longest ? name : `${characters.slice(0, longest - 1).join('')}…`;
}
