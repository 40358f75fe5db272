import { findSharedValues, type SharedValues } from '../../../bundle/shared-values.ts';
import { indexTopology, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Language } from '../../../design/model/message.ts';
import type { DesignStorage } from './design-storage.ts';
import { readListedDesigns } from './listed-design.ts';

export type SharedValueCheck = (index: TopologyIndex) => SharedValues | undefined;

/** Reads the designs in this browser but `designId`, and returns a check against them. */
export async function loadSharedValueCheck(
  storage: Pick<DesignStorage, 'list'>,
  designId: string,
  language: Language,
): Promise<SharedValueCheck> {
  // A browser that forbids storage has no other designs.
  const stored = await storage.list().catch(() => []);
  const kept = stored.filter(({ id, trashedAt }) => id !== designId && !trashedAt);
  const others = (await readListedDesigns(kept, language)).flatMap(({ title, topology }) =>
    topology ? { name: title, index: indexTopology(topology) } : [],
  );
  return (index) => findSharedValues(index, others)[0];
}
