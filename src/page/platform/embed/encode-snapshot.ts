import { indexTopology } from '../../../design/graph/topology-index.ts';
import { inLanguage, languages, type Language } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { deflateToBase64Url } from '../../../design/persistence/encoded-topology.ts';
import { lightToDarkColours } from '../../../picture/drawn/colours.ts';
import { shownDesign } from '../../../picture/shown-design.ts';
import { pictureTexts } from '../../../picture/words.ts';
import type { Assessment } from '../../store/assessment.ts';
import type { Preferences } from '../../store/preferences-store.ts';
import { severitiesByElement } from '../../store/severities.ts';
import { shownTitle } from '../export/shown-title.ts';
import { drawForEmbed } from './embed-drawing.ts';
import { snapshotPrefix, type EmbedSnapshot } from './embed-snapshot.ts';
import { verdictForEmbed } from './embed-verdict.ts';

/** The picture options. The theme is in the frame's address. */
export type EmbedChoices = Partial<Omit<Preferences['drawnPicture'], 'theme'>>;

/** The title of an embed and of its frame. */
export function embedTitle(topology: Topology, language: Language, choices: EmbedChoices): string {
  if (choices.title === false) return inLanguage(pictureTexts.untitled, language);
  const index = indexTopology(topology);
  const { shownText } = shownDesign(index, choices.addresses !== false);
  return shownText(shownTitle(topology, language, () => index));
}

/**
 * Draws a design for each language and width of an embed, and encodes the result as one word. The
 * translations of all languages must be loaded.
 */
export function encodeSnapshot(
  topology: Topology,
  assessment: Pick<Assessment, 'statement' | 'diagnostics'>,
  choices: EmbedChoices,
): string {
  const { title: hasTitle = true, ...parts } = choices;
  // The name would be in the picture's metadata, and the badges belong to the verdict.
  const unnamed = { ...topology, metadata: { ...topology.metadata, name: '' } };
  const index = indexTopology(hasTitle ? topology : unnamed);
  const severityOf = severitiesByElement(hasTitle ? assessment.diagnostics : []);
  const { shownText } = shownDesign(index, parts.addresses !== false);
  const views = languages.map((language) => {
    const draw = (isUpright: boolean) =>
      drawForEmbed(index, severityOf, { ...parts, language, theme: 'light', isUpright });
    const { said, counts } = verdictForEmbed(assessment, language);
    const verdict = { ...(said && { said: { ...said, text: shownText(said.text) } }), counts };
    return {
      language,
      title: embedTitle(topology, language, choices),
      ...(hasTitle && { verdict }),
      wide: draw(false),
      upright: draw(true),
    };
  });
  const snapshot: EmbedSnapshot = { views, darkColours: Object.fromEntries(lightToDarkColours()) };
  return snapshotPrefix + deflateToBase64Url(JSON.stringify(snapshot));
}
