import type { Language } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { fileSlug } from '../../../format/slug.ts';

/**
 * The start of the file names of a design, such as `Three-masters-in-three-racks`. It is the stored
 * name if `shownTitle` cannot be loaded, because saving must work then too.
 */
export async function downloadName(topology: Topology, language: Language): Promise<string> {
  const title = await import('./shown-title.ts')
    .then(({ shownTitle }) => shownTitle(topology, language))
    .catch(() => topology.metadata.name);
  return fileSlug(title, 'design');
}
