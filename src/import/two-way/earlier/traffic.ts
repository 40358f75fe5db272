import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { type Fan, mergeFanOutEdges } from '../../../picture/mermaid/drawing.ts';
import { backendFanOuts, backendLinksShowVipHolder } from '../../../picture/mermaid/entries.ts';
import { drawEarlierEndpoint } from './entries.ts';
import { sortAsEarlierRelease } from './hosts.ts';
import { routeThroughJunctions } from './junctions.ts';
import { drawEarlierBalancer, drawEarlierMasters } from './layers.ts';
import { groupManyMastersInBox } from './rows.ts';
import type { EarlierWriter } from './writer.ts';

const shown = ['load-balancer', 'control-plane'] as const;

export function drawEarlierTraffic(drawing: EarlierWriter, index: TopologyIndex): void {
  const shapes = new Map<string, string>();
  for (const loadBalancer of sortAsEarlierRelease(drawing, index, index.loadBalancers)) {
    shapes.set(loadBalancer.id, drawEarlierBalancer(drawing, index, loadBalancer, shown));
  }
  drawEarlierMasters(drawing, index, index.controlPlanes, shapes);
  const fans: Fan[] = [];
  for (const endpoint of index.topology.endpoints) {
    if (endpoint.kind !== 'vip' || !backendLinksShowVipHolder(index, endpoint)) {
      fans.push(...drawEarlierEndpoint(drawing, index, endpoint, shapes));
    }
  }
  for (const { id } of sortAsEarlierRelease(drawing, index, index.loadBalancers)) {
    const from = shapes.get(id);
    if (from !== undefined) fans.push(...backendFanOuts(index, id, from, shapes));
  }
  const masters = sortAsEarlierRelease(drawing, index, index.controlPlanes).flatMap(
    ({ id }) => shapes.get(id) ?? [],
  );
  const lines = routeThroughJunctions(drawing, groupManyMastersInBox(drawing, masters, fans));
  drawing.statements.push(...mergeFanOutEdges(lines));
}
