import { indexTopology } from '../../../design/graph/topology-index.ts';
import { hasContent } from '../../../design/model/has-content.ts';
import { inLanguage, type Language } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { designTitle, isDefaultDesignName } from '../../../picture/design-title.ts';

const empty = { en: 'Empty design' };

/** What the page calls a design: its name, or the picture's title if nobody named it. */
export function shownTitle(
  topology: Topology,
  language: Language,
  indexOf = indexTopology,
): string {
  const { name } = topology.metadata;
  if (name.trim() !== '' && !isDefaultDesignName(name)) return name;
  return hasContent(topology)
    ? designTitle(indexOf(topology), language)
    : inLanguage(empty, language);
}
