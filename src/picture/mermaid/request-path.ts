import { type TopologyIndex, hostOf } from '../../design/graph/topology-index.ts';
import type { Component, ComponentKind, LoadBalancer } from '../../design/model/topology.ts';
import type { MermaidStatement, MermaidVertex } from '../../format/print-mermaid.ts';
import { layerNames } from '../words.ts';
import type { DiagramWriter, Fan } from './drawing.ts';
import { componentVertex, isDrawnAsItsHost } from './hosts.ts';
import { sortedByLocation, locationLine, shownLocations } from './locations.ts';
import { layerFrame } from './rows.ts';
import { layerIds } from './words.ts';

/**
 * In a `TD` diagram, Mermaid can draw up to this many lines between two layers without crossing
 * shapes.
 */
const mostDirectLines = 6;
/** The most masters drawn without a frame. More in one row are too wide for a page. */
const mostLooseMasters = 4;

/**
 * Draws a load balancer as one shape, and returns its id.
 * @param shown the kinds of components that the view has
 */
export function drawBalancer(
  drawing: DiagramWriter,
  index: TopologyIndex,
  balancer: LoadBalancer,
  shown: readonly ComponentKind[],
): string {
  const vertex = vertexWithLocations(drawing, index, balancer, shown);
  drawing.statements.push(vertex);
  return vertex.id;
}

/** Draws each master as one shape. Returns their ids, and adds them to `shapes`. */
export function drawMasters(
  drawing: DiagramWriter,
  index: TopologyIndex,
  shapes: Map<string, string>,
): string[] {
  return sortedByLocation(drawing, index, index.controlPlanes).map((master) => {
    const vertex = vertexWithLocations(drawing, index, master, ['control-plane']);
    drawing.statements.push({ ...vertex, shape: 'round' });
    shapes.set(master.id, vertex.id);
    return vertex.id;
  });
}

function vertexWithLocations(
  drawing: DiagramWriter,
  index: TopologyIndex,
  component: Component,
  shown: readonly ComponentKind[],
): MermaidVertex {
  const vertex = componentVertex(drawing, index, component, shown);
  const host = isDrawnAsItsHost(index, component, shown) ? hostOf(index, component) : undefined;
  const lines = shownLocations(drawing, index, host).map((each) => locationLine(drawing, each));
  return { ...vertex, label: [vertex.label, ...lines].join('\n') };
}

/**
 * Puts the masters into one frame if all have the same lines, and these lines would cross shapes or
 * need too much room. One line to the frame then replaces the lines to each master.
 * @param masters ids of their shapes
 * @param port of the API servers, for the title
 * @returns the lines to draw
 */
export function groupMastersIfCrowded(
  drawing: DiagramWriter,
  masters: readonly string[],
  fans: readonly Fan[],
  port?: number,
): readonly Fan[] {
  const inside = new Set(masters);
  const sources = fans.filter(({ to }) => to.some((id) => inside.has(id))).length;
  const isFew = drawing.options.direction === 'TD' && sources * masters.length <= mostDirectLines;
  const wouldCross = sources > 1 && masters.length > 1 && !isFew;
  if (!wouldCross && masters.length <= mostLooseMasters) return fans;
  const isMaster = (each: MermaidStatement): each is MermaidVertex =>
    each.kind === 'vertex' && inside.has(each.id);
  const shapes = drawing.statements.filter(isMaster);
  if (shapes.length !== inside.size || !haveSameEdges(inside, fans)) return fans;
  const id = drawing.newId(layerIds['control-plane']);
  const title =
    drawing.translate(layerNames['control-plane']) + (port === undefined ? '' : ` :${port}`);
  const at = drawing.statements.findIndex(isMaster);
  const others = drawing.statements.filter((each) => !isMaster(each));
  drawing.statements.splice(
    0,
    Infinity,
    ...others.toSpliced(at, 0, layerFrame(drawing, id, title, shapes)),
  );
  const [first] = masters;
  return fans
    .filter(({ from }) => !inside.has(from) || from === first)
    .map((fan) => ({
      ...fan,
      from: inside.has(fan.from) ? id : fan.from,
      to: [...new Set(fan.to.map((each) => (inside.has(each) ? id : each)))],
    }));
}

/** Whether all shapes of `inside` have lines from and to the same shapes. */
function haveSameEdges(inside: ReadonlySet<string>, fans: readonly Fan[]): boolean {
  const targets = fans.every(({ to }) => {
    const count = new Set(to.filter((id) => inside.has(id))).size;
    return count === 0 || count === inside.size;
  });
  const sources = new Map([...inside].map((id) => [id, '']));
  for (const { from, to, style } of fans) {
    const known = sources.get(from);
    if (known !== undefined) sources.set(from, `${known}${JSON.stringify([to, style])}`);
  }
  return targets && new Set(sources.values()).size === 1;
}
