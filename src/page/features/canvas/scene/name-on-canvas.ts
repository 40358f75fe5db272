import { nameOf } from '../../../../design/graph/name-of.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';

/** Like `nameOf`, but a component has its host's name, because the canvas never shows its own. */
export function nameOnCanvas(index: TopologyIndex, id: string): string {
  return nameOf(index, index.components.get(id)?.host ?? id);
}
