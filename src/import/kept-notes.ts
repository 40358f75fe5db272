import { inLanguage, type Language, type Localized } from '../design/model/message.ts';
import { limits, type Topology } from '../design/model/topology.ts';
import type { ImportedDesign } from './importer.ts';

const heading: Localized = { en: 'In the imported diagram, but not part of the topology:' };

/**
 * Returns the topology of an imported design. Texts that it cannot express go into its description.
 */
export function withExtrasInDescription(
  { topology, kept }: ImportedDesign,
  language: Language,
): Topology {
  const items = [...new Set(kept)];
  if (items.length === 0) return topology;
  const lines: string[] = [topology.metadata.description, inLanguage(heading, language)].filter(
    Boolean,
  );
  let room = limits.text - lines.join('\n').length - 20;
  let shown = 0;
  for (const item of items) {
    room -= item.length + 3;
    if (room < 0) break;
    lines.push(`- ${item}`);
    shown += 1;
  }
  if (shown < items.length) lines.push(`… +${items.length - shown}`);
  return { ...topology, metadata: { ...topology.metadata, description: lines.join('\n') } };
}

/** The note on the files of a folder that no importer has read. */
export const skippedFiles = {
  en: 'Skipped, because these are not supported config files: {list}.',
};
