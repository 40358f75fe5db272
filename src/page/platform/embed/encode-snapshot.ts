import { indexTopology } from '../../../design/graph/topology-index.ts';
import { languages } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { deflateToBase64Url } from '../../../design/persistence/encoded-topology.ts';
import { lightToDarkColours } from '../../../picture/drawn/colours.ts';
import { shownDesign } from '../../../picture/shown-design.ts';
import type { Assessment } from '../../store/assessment.ts';
import { severitiesByElement } from '../../store/severities.ts';
import { shownTitle } from '../export/shown-title.ts';
import { drawForEmbed, type EmbedParts } from './embed-drawing.ts';
import { snapshotPrefix, type EmbedSnapshot } from './embed-snapshot.ts';
import { verdictForEmbed } from './embed-verdict.ts';

/**
 * Draws a design for each language and width of an embed, and encodes the result as one word. The
 * translations of all languages must be loaded.
 */
export function encodeSnapshot(
  topology: Topology,
  assessment: Pick<Assessment, 'statement' | 'diagnostics'>,
  parts: EmbedParts,
): string {
  const index = indexTopology(topology);
  const severityOf = severitiesByElement(assessment.diagnostics);
  const { shownText } = shownDesign(index, parts.addresses !== false);
  const views = languages.map((language) => {
    const draw = (isUpright: boolean) =>
      drawForEmbed(index, severityOf, { ...parts, language, theme: 'light', isUpright });
    const { said, counts } = verdictForEmbed(assessment, language);
    return {
      language,
      title: shownText(shownTitle(topology, language, () => index)),
      verdict: { ...(said && { said: { ...said, text: shownText(said.text) } }), counts },
      wide: draw(false),
      upright: draw(true),
    };
  });
  const snapshot: EmbedSnapshot = { views, darkColours: Object.fromEntries(lightToDarkColours()) };
  return snapshotPrefix + deflateToBase64Url(JSON.stringify(snapshot));
}
