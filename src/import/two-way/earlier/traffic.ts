import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { type Fan, fanEdges } from '../../../picture/mermaid/drawing.ts';
import { forwardFans, standbyIsDrawn } from '../../../picture/mermaid/entries.ts';
import { drawEarlierEndpoint } from './entries.ts';
import { inEarlierOrder } from './hosts.ts';
import { throughJunctions } from './junctions.ts';
import { drawEarlierBalancer, drawEarlierMasters } from './layers.ts';
import { mastersInRows } from './rows.ts';
import type { EarlierWriter } from './writer.ts';

const shown = ['load-balancer', 'control-plane'] as const;

export function drawEarlierTraffic(drawing: EarlierWriter, index: TopologyIndex): void {
  const shapes = new Map<string, string>();
  for (const loadBalancer of inEarlierOrder(drawing, index, index.loadBalancers)) {
    shapes.set(loadBalancer.id, drawEarlierBalancer(drawing, index, loadBalancer, shown));
  }
  drawEarlierMasters(drawing, index, index.controlPlanes, shapes);
  const fans: Fan[] = [];
  for (const endpoint of index.topology.endpoints) {
    if (endpoint.kind !== 'vip' || !standbyIsDrawn(index, endpoint)) {
      fans.push(...drawEarlierEndpoint(drawing, index, endpoint, shapes));
    }
  }
  for (const { id } of inEarlierOrder(drawing, index, index.loadBalancers)) {
    const from = shapes.get(id);
    if (from !== undefined) fans.push(...forwardFans(index, id, from, shapes));
  }
  const masters = inEarlierOrder(drawing, index, index.controlPlanes).flatMap(
    ({ id }) => shapes.get(id) ?? [],
  );
  const lines = throughJunctions(drawing, mastersInRows(drawing, masters, fans));
  drawing.statements.push(...fanEdges(lines));
}
