import { hostOf, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { ComponentKind, ControlPlane, LoadBalancer } from '../../../design/model/topology.ts';
import { meaningOfElements, mermaidVertex } from '../../../picture/mermaid/drawing.ts';
import { isDrawnAsItsHost } from '../../../picture/mermaid/hosts.ts';
import { assignStableNumbers } from '../../../picture/mermaid/numbers.ts';
import { nestInLocationFrames, withEarlierLocationLines } from './frames.ts';
import { earlierComponentVertex, sortAsEarlierRelease } from './hosts.ts';
import type { EarlierWriter } from './writer.ts';

/**
 * Draws a load balancer as one shape, and returns its id.
 * @param shown the kinds of components that the view has
 */
export function drawEarlierBalancer(
  drawing: EarlierWriter,
  index: TopologyIndex,
  balancer: LoadBalancer,
  shown: readonly ComponentKind[],
): string {
  const host = hostOf(index, balancer);
  if (drawing.options.beforeHostIds === true) {
    const name = drawing.nameOf(balancer);
    const id = drawing.newId(name, meaningOfElements(balancer));
    drawing.recordZone(id, index, host);
    drawing.statements.push(mermaidVertex(id, drawing.labelWithAddress(name, host), 'rect'));
    return id;
  }
  const vertex = earlierComponentVertex(drawing, index, balancer, shown);
  const located = isDrawnAsItsHost(index, balancer, shown) ? host : undefined;
  drawing.statements.push(withEarlierLocationLines(drawing, index, located, vertex));
  return vertex.id;
}

/** Draws each master as one shape, and adds its id to `shapes`. */
export function drawEarlierMasters(
  drawing: EarlierWriter,
  index: TopologyIndex,
  masters: readonly ControlPlane[],
  shapes: Map<string, string>,
): void {
  if (drawing.options.beforeHostIds === true) {
    const numbers = assignStableNumbers(index.controlPlanes);
    for (const master of masters) {
      const id = drawing.newId(`m${numbers.get(master.id) ?? 0}`, meaningOfElements(master));
      const host = hostOf(index, master);
      shapes.set(master.id, id);
      drawing.recordZone(id, index, host);
      drawing.statements.push(
        mermaidVertex(id, drawing.labelWithAddress(drawing.nameOf(master), host), 'round'),
      );
    }
    return;
  }
  const drawn = sortAsEarlierRelease(drawing, index, masters).map((master) => {
    const vertex = earlierComponentVertex(drawing, index, master, ['control-plane']);
    shapes.set(master.id, vertex.id);
    return { host: hostOf(index, master), shape: { ...vertex, shape: 'round' } } as const;
  });
  drawing.statements.push(...nestInLocationFrames(drawing, index, drawn));
}
