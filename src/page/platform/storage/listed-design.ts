import { indexTopology } from '../../../design/graph/topology-index.ts';
import { inLanguage, renderMessage, type Language } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { designSetupLine } from '../../../report/setup-line.ts';
import { shownTitle } from '../export/shown-title.ts';
import { readStoredDesign, type StoredDesign } from './stored-design.ts';

const unnamed = { en: '(no name)' };

/** A stored design with the words that a list shows. */
export interface ListedDesign extends StoredDesign {
  /** Null if the design is damaged. The subtitle then says why. */
  readonly topology: Topology | null;
  readonly title: string;
  readonly subtitle: string;
}

export function toListedDesign(
  design: StoredDesign,
  topology: Topology,
  language: Language,
): ListedDesign {
  const index = indexTopology(topology);
  return {
    ...design,
    topology,
    title: shownTitle(topology, language, () => index),
    subtitle: designSetupLine(index, language),
  };
}

/** Reads stored designs for a list. It reuses those of `earlier` whose text is unchanged. */
export async function readListedDesigns(
  designs: readonly StoredDesign[],
  language: Language,
  earlier: readonly ListedDesign[] = [],
): Promise<readonly ListedDesign[]> {
  const listed: ListedDesign[] = [];
  for (const design of designs) {
    // Yields after every 20 designs, so that the page stays responsive.
    if (listed.length % 20 === 19) await new Promise((resolve) => setTimeout(resolve));
    const topology = earlier.find(
      ({ id, text }) => id === design.id && text === design.text,
    )?.topology;
    const reading = topology ? { ok: true as const, topology } : await readStoredDesign(design);
    listed.push(
      reading.ok
        ? toListedDesign(design, reading.topology, language)
        : {
            ...design,
            topology: null,
            title: design.name || inLanguage(unnamed, language),
            subtitle: renderMessage(reading.message, language),
          },
    );
  }
  return listed;
}
