import { domainChain, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { inLanguage, message, renderMessage, type Language } from '../../design/model/message.ts';
import type { PictureScope } from './scope.ts';
import { pictureTexts } from '../words.ts';

/**
 * The label of a host or location that a simulated partition isolates or disconnects, directly or
 * through an enclosing location. Empty otherwise, and if the picture draws the cut link.
 */
export function partitionLabel(
  index: TopologyIndex,
  { scene, showsCutsOf }: PictureScope,
  id: string,
  language: Language,
): string {
  if (scene === undefined) return '';
  const above = index.hosts.get(id)?.failureDomain ?? index.domains.get(id)?.parent;
  const ids = [id, ...domainChain(index, above).map((domain) => domain.id)];
  const names = ids
    .filter((each) => !showsCutsOf(each))
    .map((each) => scene.shapes.get(each)?.cutFrom)
    .find((each) => each !== undefined);
  if (names === undefined) return '';
  return names === ''
    ? inLanguage(pictureTexts.isolated, language)
    : renderMessage(message(pictureTexts.disconnected, { names }), language);
}
