import { isDevice } from '../../../design/model/load-balancing/devices.ts';
import type { MermaidEdge } from '../../../format/print-mermaid.ts';
import {
  backendsOf,
  hostOf,
  vipMembers,
  type TopologyIndex,
} from '../../../design/graph/topology-index.ts';
import type {
  ComponentKind,
  ControlPlane,
  Endpoint,
  LoadBalancer,
} from '../../../design/model/topology.ts';
import {
  mergeFanOutEdges,
  meaningOfElements,
  meaningOfHostBox,
  mermaidBox,
  mermaidVertex,
  meaningOfElementPart,
} from '../../../picture/mermaid/drawing.ts';
import { backendFanOuts } from '../../../picture/mermaid/entries.ts';
import { isDrawnAsItsHost } from '../../../picture/mermaid/hosts.ts';
import { vrrpEdges } from '../../../picture/mermaid/load-balancing.ts';
import { assignStableNumbers } from '../../../picture/mermaid/numbers.ts';
import { drawEarlierEndpoint } from './entries.ts';
import { type HostShape, nestInLocationFrames } from './frames.ts';
import { sortAsEarlierRelease } from './hosts.ts';
import { routeThroughJunctions } from './junctions.ts';
import { drawEarlierBalancer, drawEarlierMasters } from './layers.ts';
import type { EarlierWriter } from './writer.ts';

export function drawEarlierLoadBalancing(drawing: EarlierWriter, index: TopologyIndex): void {
  const shapes = new Map<string, string>();
  const numbers = assignStableNumbers(index.loadBalancers);
  const { detail, grouping, beforeHostIds: isEarlier = false } = drawing.options;
  const masters = isEarlier ? mastersOfEndpoints(index) : index.controlPlanes;
  const shown: ComponentKind[] =
    masters.length > 0 ? ['load-balancer', 'control-plane'] : ['load-balancer'];
  // If the zone frames hold the masters, load balancers go outside them as plain shapes, because a
  // box title has no room for a location.
  const isOutside = !isEarlier && grouping === 'zone' && masters.length > 0;
  const boxes: HostShape[] = [];
  for (const balancer of sortAsEarlierRelease(drawing, index, index.loadBalancers)) {
    if (detail === 'roles' || isOutside || isDevice(balancer.id)) {
      shapes.set(balancer.id, drawEarlierBalancer(drawing, index, balancer, shown));
      continue;
    }
    const host = hostOf(index, balancer);
    const isHost = host !== undefined && !isEarlier && isDrawnAsItsHost(index, balancer, shown);
    const name = drawing.nameOf(isHost ? host : balancer);
    const id = isHost
      ? drawing.hostId(host, meaningOfHostBox(host, [balancer], balancer))
      : drawing.newId(name, meaningOfElements(balancer));
    shapes.set(balancer.id, id);
    const parts = balancerProcessShapes(drawing, index, balancer, numbers.get(balancer.id) ?? 0);
    const shape = mermaidBox(id, drawing.titleWithAddress(name, host), parts);
    if (isEarlier) {
      drawing.recordZone(id, index, host);
      drawing.statements.push(shape);
    } else {
      boxes.push({ host, shape });
    }
  }
  drawing.statements.push(...nestInLocationFrames(drawing, index, boxes));
  drawEarlierMasters(drawing, index, masters, shapes);
  const fans = index.topology.endpoints.flatMap((endpoint) =>
    drawing.options.beforeNotes === true && isVipOfUnlinkedPair(index, endpoint)
      ? []
      : drawEarlierEndpoint(drawing, index, endpoint, shapes),
  );
  const forwards = sortAsEarlierRelease(
    drawing,
    index,
    isEarlier ? [] : index.loadBalancers,
  ).flatMap(({ id }) => backendFanOuts(index, id, shapes.get(id) ?? '', shapes));
  const lines = routeThroughJunctions(
    drawing,
    forwards,
    String(index.topology.cluster.apiServerPort),
  );
  // Omits VRRP edges if there are edges to masters, because Mermaid would then place one load
  // balancer behind the other.
  const vrrp = lines.some(({ to }) => to.length > 0) ? [] : vrrpEdges(index, shapes);
  drawing.statements.push(...mergeFanOutEdges([...fans, ...lines]), ...vrrp);
}

function balancerProcessShapes(
  drawing: EarlierWriter,
  index: TopologyIndex,
  loadBalancer: LoadBalancer,
  n: number,
): readonly (ReturnType<typeof mermaidVertex> | MermaidEdge)[] {
  const meaning = meaningOfElementPart(loadBalancer);
  const hasPort =
    drawing.options.beforeHostIds !== true && backendsOf(index, loadBalancer.id).length > 0;
  const program = `${loadBalancer.software}${hasPort ? ` :${loadBalancer.port}` : ''}`;
  const proxy = mermaidVertex(drawing.newId(`f${n}`, meaning), program, 'round');
  // keepalived only serves to hold a VIP, so a load balancer without a VIP does not have it.
  if ((index.vipsOf.get(loadBalancer.id) ?? []).length === 0) return [proxy];
  const label = drawing.options.beforeHostIds === true ? `keepalived${n}` : 'keepalived';
  const keepalived = mermaidVertex(drawing.newId(`k${n}`, meaning), label, 'round');
  if (loadBalancer.software === 'none') return [keepalived];
  return [keepalived, proxy, { kind: 'edge', from: [keepalived.id], to: [proxy.id] }];
}

/** Masters that an endpoint reaches without a load balancer in the design. */
function mastersOfEndpoints(index: TopologyIndex): readonly ControlPlane[] {
  const reached = new Set(
    index.topology.endpoints.flatMap((endpoint) =>
      endpoint.kind === 'kube-vip'
        ? endpoint.members
        : backendsOf(index, endpoint.id).map(({ component }) => component.id),
    ),
  );
  return index.controlPlanes.filter(({ id }) => reached.has(id));
}

/** Whether an endpoint is the only VIP of at least two load balancers without any links. */
function isVipOfUnlinkedPair(index: TopologyIndex, endpoint: Endpoint): boolean {
  if (endpoint.kind !== 'vip') return false;
  const members = vipMembers(index, endpoint);
  return (
    members.length > 1 &&
    members.every(
      ({ id }) => index.vipsOf.get(id)?.length === 1 && backendsOf(index, id).length === 0,
    )
  );
}
